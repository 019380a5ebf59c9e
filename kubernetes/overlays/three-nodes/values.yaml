postgresql:
  # The file would override a password that a user's overlay patches in. The component password-file mounts it.
  mountPassword: false
  bundled:
    createSecret: false
security:
  enabled: false
