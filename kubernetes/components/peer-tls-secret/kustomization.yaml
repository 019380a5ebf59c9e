# Encrypts the traffic between nodes with the secret rowlock-peer-tls, instead of keys that the nodes create themselves.
# A production overlay of release 1.2.0 needs this while you upgrade it.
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
                  - {name: ROWLOCK_LISTENERS_PEER_PROTOCOL, value: SSL}
                  - {name: ROWLOCK_LISTENERS_PEER_TLS_CONFIGURATION_NAME, value: peer}
                  - {name: QUARKUS_TLS_PEER_KEY_STORE_PEM_NODE_CERT, value: /peer-tls/tls.crt}
                  - {name: QUARKUS_TLS_PEER_KEY_STORE_PEM_NODE_KEY, value: /peer-tls/tls.key}
                  - {name: QUARKUS_TLS_PEER_TRUST_STORE_PEM_CERTS, value: /peer-tls/ca.crt}
                  - {name: QUARKUS_TLS_PEER_HOSTNAME_VERIFICATION_ALGORITHM, value: NONE}
                volumeMounts:
                  - {name: peer-tls, mountPath: /peer-tls, readOnly: true}
            volumes:
              - {name: peer-tls, secret: {secretName: rowlock-peer-tls, defaultMode: 0440}}
