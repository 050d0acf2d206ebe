{{- if not .Values.existingSecret }}
apiVersion: v1
kind: Secret
metadata:
  {{- include "fileswarm.metadata" (dict "root" . "name" "secrets") | nindent 2 }}
  annotations:
    # The publisher's key cannot be replaced.
    helm.sh/resource-policy: keep
data: {{ include "fileswarm.secretData" . }}
{{- end }}
