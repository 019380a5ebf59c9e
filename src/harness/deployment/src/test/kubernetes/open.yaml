# The choice that the chart requires. The values of a test override it.
security:
  enabled: false
