# Turns off the logins with service-account tokens in the production overlays, for example to use your own OAuth provider.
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
                  - {name: ROWLOCK_LISTENERS_CLIENT_SASL_MECHANISMS, $patch: delete}
                  - {name: ROWLOCK_BROKER_SASL_OAUTHBEARER_JWKS_ENDPOINT_URL, $patch: delete}
                  - {name: ROWLOCK_BROKER_SASL_OAUTHBEARER_JWKS_ENDPOINT_CA_FILE, $patch: delete}
                  - {name: ROWLOCK_BROKER_SASL_OAUTHBEARER_JWKS_ENDPOINT_TOKEN_FILE, $patch: delete}
                  - {name: ROWLOCK_BROKER_SASL_OAUTHBEARER_EXPECTED_AUDIENCE, $patch: delete}
                  - {name: ROWLOCK_BROKER_SASL_OAUTHBEARER_ALLOW_UNVERIFIED_ISSUER, $patch: delete}
                volumeMounts:
                  - {mountPath: /kubernetes-api, $patch: delete}
            volumes:
              - {name: kubernetes-api, $patch: delete}
