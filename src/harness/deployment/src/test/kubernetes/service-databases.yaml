# The PostgreSQL server of the services in docs/deploy/add-a-service.md.
apiVersion: v1
kind: Service
metadata: {name: db}
spec:
  selector: {app: db}
  ports: [{port: 5432}]
---
apiVersion: v1
kind: Pod
metadata:
  name: db
  labels: {app: db}
spec:
  securityContext: {fsGroup: 999}
  volumes:
    - name: tls
      secret: {secretName: db-tls, defaultMode: 0440}
  containers:
    - name: postgresql
      image: postgres:17
      args: [postgres, -c, ssl=on, -c, ssl_cert_file=/tls/tls.crt, -c, ssl_key_file=/tls/tls.key]
      volumeMounts: [{name: tls, mountPath: /tls}]
      env:
        - {name: POSTGRES_DB, value: admin}
        - {name: POSTGRES_USER, value: admin}
        - {name: POSTGRES_PASSWORD, value: admin-secret}
      readinessProbe:
        exec: {command: [pg_isready, --host=127.0.0.1]}
        periodSeconds: 2
