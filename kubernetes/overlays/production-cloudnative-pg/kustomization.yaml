# The overlay "production", with a PostgreSQL that the CloudNativePG operator runs. The operator creates the secret rowlock-db-app.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../production
  - rendered.yaml
