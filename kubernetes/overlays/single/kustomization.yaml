# One node with an embedded PostgreSQL, in the same container and on the same volume.
# For trials: security is off, so every client that reaches a node has full access.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - rendered.yaml
