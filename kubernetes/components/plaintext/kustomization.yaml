# Turns off the security of the production overlays. Every client that reaches a node then has full access.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
components:
  - ../no-service-accounts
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
                  - {name: ROWLOCK_SECURITY_OPEN, value: "true"}
                  # The component "external" reads this, so that the order of the two does not matter.
                  - {name: PLAINTEXT_COMPONENT, value: "true"}
                  - {name: ROWLOCK_LISTENERS_CLIENT_PROTOCOL, $patch: delete}
                  - {name: ROWLOCK_LISTENERS_CLIENT_TLS_CONFIGURATION_NAME, $patch: delete}
                  - {name: QUARKUS_TLS_KAFKA_KEY_STORE_PEM_NODE_CERT, $patch: delete}
                  - {name: QUARKUS_TLS_KAFKA_KEY_STORE_PEM_NODE_KEY, $patch: delete}
                  - {name: ROWLOCK_SECURITY_ADMIN_USERNAME, $patch: delete}
                  - {name: ROWLOCK_SECURITY_ADMIN_PASSWORD, $patch: delete}
                volumeMounts:
                  - {mountPath: /tls, $patch: delete}
            volumes:
              - {name: tls, $patch: delete}
  - target: {kind: ServiceMonitor, name: rowlock}
    patch: |-
      - {op: replace, path: /spec/endpoints/0, value: {port: http, path: /q/metrics, interval: 15s}}
