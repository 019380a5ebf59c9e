# One node with an embedded PostgreSQL, in the same container and on the same volume.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - rendered.yaml
