{{- if .Values.publisher.enabled }}
{{- /* Without subscriptions, /ready succeeds once the agent has joined and takes commands. */}}
{{- $probe := dict "httpGet" (dict "port" "metrics" "path" "/ready") "periodSeconds" 5 "timeoutSeconds" 5 }}
{{- include "fileswarm.agentDeployment" (dict "root" . "name" "publisher" "readinessProbe" $probe) }}
{{- end }}
