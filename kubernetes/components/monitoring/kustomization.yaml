# A ServiceMonitor and the alerts, for the Prometheus operator. They may need a label: see docs/manage/monitoring.md.
# A secured cluster also needs the component "monitoring-login". The production overlays have both.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - rendered.yaml
