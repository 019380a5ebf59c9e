# A load balancer for each of three nodes, for clients outside Kubernetes. It has the same security as the listener inside.
# Nodes without security then do not start, unless your overlay also has the component "plaintext".
# Replace kafka.example.com with your domain, and 10.244.0.0/16 with your cluster's pod addresses, in both rendered files.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - rendered.yaml
patches:
  - path: rendered-patch.yaml
