# Nodes read PostgreSQL's password from the mounted secret, so that it can change without a restart.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - patch: |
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
                  - name: ROWLOCK_DATABASE_PASSWORD_FILE
                    value: /postgresql-login/password
                volumeMounts:
                  - name: postgresql-login
                    mountPath: /postgresql-login
                    readOnly: true
            volumes:
              - name: postgresql-login
                secret:
                  secretName: rowlock-db-app
                  defaultMode: 0440
