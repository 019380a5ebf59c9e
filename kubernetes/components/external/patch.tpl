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
            {{- include "rowlock.externalEnvironment" . | nindent 12 }}
          ports:
            {{- include "rowlock.externalPort" . | nindent 12 }}
