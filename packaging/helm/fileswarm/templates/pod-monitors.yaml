{{- if .Values.metrics.podMonitor.enabled }}
{{- range $name, $path := dict "tracker" "/actuator/prometheus" "agent" "/metrics" }}
{{- $metadata := include "fileswarm.metadata" (dict "root" $ "name" $name) | fromYaml }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata: {{- merge $metadata (pick $.Values.metrics.podMonitor "labels") | toYaml | nindent 2 }}
spec:
  selector:
    matchLabels: {{- pick $metadata.labels "app.kubernetes.io/name" "app.kubernetes.io/instance" | toYaml | nindent 6 }}
    matchExpressions:
      - {key: app.kubernetes.io/component, operator: {{ eq $name "tracker" | ternary "In" "NotIn" }}, values: [tracker]}
  podMetricsEndpoints:
    - port: metrics
      path: {{ $path }}
      relabelings:
        - {targetLabel: job, replacement: fileswarm-{{ $name }}}
{{- end }}
{{- end }}
