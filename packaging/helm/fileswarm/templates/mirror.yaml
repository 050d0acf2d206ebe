{{- if .Values.mirror.enabled }}
{{- $values := .Values.mirror }}
{{- $settings := dict "gateway-port" 7380 "gateway-mirror" $values.patterns "gateway-hub" $values.hub
    "gateway-cache-size" $values.cacheSize }}
{{- include "fileswarm.agentDeployment" (dict "root" . "name" "mirror" "settings" $settings) }}
{{- end }}
