# Leaves the traffic between the nodes of the production overlays unencrypted, as in release 0.0.2.
# Between this and TLS, in either direction, roll out the component "peer-tls-prepared".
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
                  - {name: ROWLOCK_LISTENERS_PEER_PROTOCOL, $patch: delete}
                  - {name: ROWLOCK_LISTENERS_PEER_TLS_CONFIGURATION_NAME, $patch: delete}
                  - {name: QUARKUS_TLS_PEER_KEY_STORE_PEM_NODE_CERT, $patch: delete}
                  - {name: QUARKUS_TLS_PEER_KEY_STORE_PEM_NODE_KEY, $patch: delete}
                  - {name: QUARKUS_TLS_PEER_TRUST_STORE_PEM_CERTS, $patch: delete}
                  - {name: QUARKUS_TLS_PEER_HOSTNAME_VERIFICATION_ALGORITHM, $patch: delete}
                volumeMounts:
                  - {mountPath: /peer-tls, $patch: delete}
            volumes:
              - {name: peer-tls, $patch: delete}
