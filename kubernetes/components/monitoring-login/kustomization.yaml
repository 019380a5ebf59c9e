# Prometheus scrapes a secured cluster over HTTPS, and logs in with the secret rowlock-prometheus. It follows the component "monitoring".
# The Service rowlock-nodes needs the port "https", and the secret rowlock-tls the key ca.crt.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - path: rendered-patch.yaml
