# Three nodes on separate machines, with the PostgreSQL that the secret rowlock-db-app names, and with monitoring.
# Clients use SASL_SSL, which needs the secrets rowlock-admin and rowlock-tls. Pods can log in with their service accounts.
# Prometheus logs in with the secret rowlock-prometheus. Nodes encrypt their own traffic, and require TLS to PostgreSQL.
# To upgrade an installation of release 1.2.0, add a component first. See docs/changelog.md. Older releases need a full stop.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - rendered.yaml
components:
  - ../../components/monitoring
  - ../../components/monitoring-login
