{{- if .Values.external.enabled }}
{{- range $id := until (int .Values.nodes) }}
---
apiVersion: v1
kind: Service
metadata:
  name: rowlock-{{ $id }}-external
  labels:
    {{- include "rowlock.labels" $ | nindent 4 }}
  annotations:
    external-dns.alpha.kubernetes.io/hostname: rowlock-{{ $id }}.{{ $.Values.external.domain }}
    {{- with $.Values.external.annotations }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  # A node coordinates groups and can lead partitions before it is ready.
  publishNotReadyAddresses: true
  loadBalancerSourceRanges:
    {{- toYaml $.Values.external.sourceRanges | nindent 4 }}
  selector:
    statefulset.kubernetes.io/pod-name: rowlock-{{ $id }}
  ports:
    - name: external
      port: 9094
      targetPort: external
{{- end }}
{{- if .Values.networkPolicy.enabled }}
{{- if not .Values.external.podRanges }}
{{- fail "Set external.podRanges to the cluster's pod addresses, such as [10.244.0.0/16], or set networkPolicy.enabled=false." }}
{{- end }}
{{- $blocks := dict }}
{{- range .Values.external.podRanges }}
{{- $all := contains ":" . | ternary "::/0" "0.0.0.0/0" }}
{{- $_ := set $blocks $all (append (get $blocks $all | default list) .) }}
{{- end }}
---
# Opens the external port to every address except those of pods. The load balancers restrict the clients further.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rowlock-external
  labels:
    {{- include "rowlock.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "rowlock.nodeLabels" . | nindent 6 }}
  policyTypes:
    - Ingress
  ingress:
    - from:
        {{- range $all, $pods := $blocks }}
        - ipBlock:
            cidr: {{ quote $all }}
            except:
              {{- toYaml $pods | nindent 14 }}
        {{- end }}
      ports:
        - port: external
{{- end }}
{{- end }}
