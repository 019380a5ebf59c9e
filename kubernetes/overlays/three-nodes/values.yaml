postgresql:
  bundled:
    createSecret: false
