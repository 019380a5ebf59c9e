# Leaves the traffic between the nodes of the production overlays unencrypted.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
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
