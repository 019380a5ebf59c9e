# Three nodes, and one PostgreSQL without a standby. Create the secret rowlock-db-app first.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - rendered.yaml
