{{- if (.Values.scaling).admissionPolicy }}
{{- $name := print "rowlock-scale-" .Release.Namespace }}
# Rejects a decrease that bypasses the Job rowlock-scale. Stopping all nodes is allowed, because it leaves no replica behind.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}
  labels:
    {{- include "rowlock.labels" . | nindent 4 }}
spec:
  matchConstraints:
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: {{ quote .Release.Namespace }}
    resourceRules:
      - apiGroups: [apps]
        apiVersions: [v1]
        operations: [UPDATE]
        resources: [statefulsets, statefulsets/scale]
        resourceNames: [rowlock]
  variables:
    # A Scale omits the number 0, and has no annotations.
    - name: wanted
      expression: object.spec.?replicas.orValue(0)
    - name: declared
      expression: object.metadata.?annotations[?'rowlock.io/nodes'].orValue('')
  validations:
    - expression: >-
        variables.wanted == 0 || variables.wanted >= oldObject.spec.?replicas.orValue(0)
        || variables.declared == string(variables.wanted)
      message: The removed nodes may still have replicas. Lower the chart's value "nodes" instead, which empties them first.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}
  labels:
    {{- include "rowlock.labels" . | nindent 4 }}
spec:
  policyName: {{ $name }}
  validationActions: [Deny]
{{- end }}
