# For the Prometheus operator. That of the Helm chart kube-prometheus-stack takes these only with the label
# "release: <name of the Helm release>", which your own overlay adds: see docs/manage/monitoring.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - alerts.yaml
  - service-monitor.yaml
