# Three nodes on separate machines, with the PostgreSQL that the secret rowlock-db-app names, and with monitoring.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - rendered.yaml
components:
  - ../../components/monitoring
