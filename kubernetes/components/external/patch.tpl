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
            {{- include "rowlock.externalEnvironment" . | nindent 12 }}
          ports:
            {{- include "rowlock.externalPort" . | nindent 12 }}
