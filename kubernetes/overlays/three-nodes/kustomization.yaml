# Three nodes, and one PostgreSQL without a standby. Create the secret rowlock-db-app first.
# For trials: security is off, so every client that reaches a node has full access.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - rendered.yaml
