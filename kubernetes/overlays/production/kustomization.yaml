# Three nodes on separate machines, with the PostgreSQL that the secret rowlock-db-app names, and with monitoring.
# Clients use SASL_SSL, which needs the secrets rowlock-admin and rowlock-tls.
# To upgrade an open installation, add the component "plaintext" first. See docs/manage/upgrade-notes.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - rendered.yaml
components:
  - ../../components/monitoring
