{{- range .Values.applications.joinNamespaces }}
{{- $join := dict "root" $ "name" "join" "namespace" . }}
---
apiVersion: v1
kind: ConfigMap
metadata: {{- include "fileswarm.metadata" $join | nindent 2 }}
data:
  FILESWARM_JOIN_LINK: {{ include "fileswarm.trackerUrl" $ }}
  FILESWARM_JOIN_CERTIFICATE_FILE: /etc/fileswarm/join/tls.crt
  FILESWARM_JOIN_SECRET_FILE: /etc/fileswarm/join/application-invitation
{{- if not $.Values.existingSecret }}
---
apiVersion: v1
kind: Secret
metadata: {{- include "fileswarm.metadata" $join | nindent 2 }}
data: {{ pick (include "fileswarm.secretData" $ | fromJson) "tls.crt" "application-invitation" | toJson }}
{{- end }}
{{- end }}
