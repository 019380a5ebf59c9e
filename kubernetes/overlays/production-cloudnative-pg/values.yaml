postgresql:
  mode: cloudnative-pg
