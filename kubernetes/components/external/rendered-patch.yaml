# Rendered by kubernetes/render from the chart and values.yaml.
---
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
            # The overlays for trials are open, but only the component "plaintext" chooses that for load balancers too.
            - name: ROWLOCK_SECURITY_OPEN
              value: ${PLAINTEXT_COMPONENT:false}
            - name: ROWLOCK_LISTENERS_EXTERNAL_HOST
              value: 0.0.0.0
            - name: ROWLOCK_LISTENERS_EXTERNAL_PORT
              value: "9094"
            - name: ROWLOCK_LISTENERS_EXTERNAL_PROTOCOL
              value: ${ROWLOCK_LISTENERS_CLIENT_PROTOCOL:PLAINTEXT}
            - name: ROWLOCK_LISTENERS_EXTERNAL_TLS_CONFIGURATION_NAME
              value: ${ROWLOCK_LISTENERS_CLIENT_TLS_CONFIGURATION_NAME:}
            - name: ROWLOCK_LISTENERS_EXTERNAL_ADVERTISED_HOST
              value: ${POD_NAME}.kafka.example.com
          ports:
            - name: external
              containerPort: 9094
