# Nodes listen in plaintext, and can connect to nodes that use the secret rowlock-peer-tls.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
components:
  - ../peer-tls-secret
patches:
  - patch: |-
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: rowlock
      spec:
        template:
          spec:
            containers:
              - name: rowlock
                env:
                  - {name: ROWLOCK_LISTENERS_PEER_PROTOCOL, value: PLAINTEXT}
