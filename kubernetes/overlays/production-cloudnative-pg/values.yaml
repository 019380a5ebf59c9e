antiAffinity: required
postgresql:
  mode: cloudnative-pg
