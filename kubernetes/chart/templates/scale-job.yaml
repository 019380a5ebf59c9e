{{/*
Empties the nodes that an upgrade is about to remove, and stops the upgrade if it cannot. Any other upgrade only ends the
retirement of the nodes that stay. It must proceed if that fails, because it may be the one that repairs the cluster.

The first node to be removed exists if the installed ConfigMap lists it. After "kubectl scale", only its pod's DNS name shows that.
*/}}
{{- define "rowlock.scaleScript" -}}
{{- $scaling := .Values.scaling | default dict }}
{{- $nodes := int .Values.nodes }}
if [ -n "$FIRST_REMOVED" ] || getent hosts rowlock-{{ $nodes }}.rowlock-nodes > /dev/null; then
  rowlock cluster scale {{ $nodes }} --wait {{ $scaling.timeout | default "4m" }}{{ if $scaling.allowFewerRacks }} --allow-fewer-racks{{ end }}
elif [ -z "$INSTALLED" ]; then
  echo "This is a new installation."
elif ! rowlock cluster scale {{ $nodes }} --wait 1s --timeout 15s; then
  echo "The upgrade continues, because it removes no node. Nodes that an earlier upgrade began to empty may still be retiring."
fi
{{- end }}

{{- if and (dig "enabled" true (.Values.scaling | default dict)) (ne .Values.postgresql.mode "embedded") }}
{{- $env := list }}
{{- range $variable, $id := dict "INSTALLED" 0 "FIRST_REMOVED" (int .Values.nodes) }}
{{- $key := dict "name" "rowlock-services" "key" (print "SERVICE_OF_NODE_" $id) "optional" true }}
{{- $env = append $env (dict "name" $variable "valueFrom" (dict "configMapKeyRef" $key)) }}
{{- end }}
{{- include "rowlock.job" (dict
  "root" . "name" "scale" "helm" "pre-upgrade,pre-rollback" "argo" "PreSync"
  "script" (include "rowlock.scaleScript" .) "env" $env "spec" (dict "backoffLimit" 0)) }}
{{- end }}
