# Three nodes on separate machines, with the PostgreSQL that the secret rowlock-db-app names, and with monitoring.
# Clients use SASL_SSL, which needs the secrets rowlock-admin and rowlock-tls. Pods can log in with their service accounts.
# Traffic between nodes is encrypted, which needs the secret rowlock-peer-tls.
# To upgrade an installation of release 0.0.1 or 0.0.2, add a component first. See docs/manage/upgrade.md#required-steps.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - rendered.yaml
components:
  - ../../components/monitoring
