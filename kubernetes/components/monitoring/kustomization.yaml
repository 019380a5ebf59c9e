# A ServiceMonitor and the alerts, for the Prometheus operator. They may need a label: see docs/manage/monitoring.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - rendered.yaml
