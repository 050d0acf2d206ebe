{{/* These templates take the chart's context. */}}

{{- define "fileswarm.secretName" -}}
{{ .Values.existingSecret | default (printf "%s-secrets" .Release.Name) }}
{{- end }}

{{/*
The generated Secret's data as JSON, or {} with existingSecret. Keys that the cluster already has are kept.
The result is cached in .Values, so that all templates see the same random values.
*/}}
{{- define "fileswarm.secretData" -}}
{{- if not (or .Values.existingSecret .Values.cachedSecretData) }}
  {{- $data := (lookup "v1" "Secret" .Release.Namespace (include "fileswarm.secretName" .)).data | default dict }}
  {{- if and (not $data) .Values.agent.enabled (not .Values.agent.hostPath) }}
    {{- /* A fresh start takes over the nodes' folder, to which claims may still be bound. */}}
    {{- range include "fileswarm.keptVolumes" . | fromJsonArray }}
      {{- $_ := set $data "host-path" (dir .spec.hostPath.path | b64enc) }}
    {{- end }}
  {{- end }}
  {{- if not (hasKey $data "tls.key") }}
    {{- $host := printf "%s-tracker.%s.svc" .Release.Name .Release.Namespace }}
    {{- $certificate := genSelfSignedCert "fileswarm" nil (list $host) 36500 }}
    {{- $data = merge (dict "tls.crt" (b64enc $certificate.Cert) "tls.key" (b64enc $certificate.Key)) $data }}
  {{- end }}
  {{- range list "operator-token" "node-invitation" "service-invitation" "application-invitation"
      "publisher-key" "mirror-key" "archive-key" }}
    {{- $data = merge $data (dict . (randAlphaNum 40 | b64enc)) }}
  {{- end }}
  {{- $data = merge $data (dict "gateway-token" (print "hf_" (randAlphaNum 40) | b64enc)) }}
  {{- $data = merge $data (dict "installation-id" (randAlphaNum 8 | lower | b64enc)) }}
  {{- $_ := set .Values "cachedSecretData" $data }}
{{- end }}
{{- .Values.cachedSecretData | default dict | toJson }}
{{- end }}

{{- define "fileswarm.hostPath" -}}
{{- $data := include "fileswarm.secretData" . | fromJson }}
{{- $folder := list .Release.Namespace .Release.Name (get $data "installation-id" | b64dec) | compact | join "_" }}
{{- coalesce .Values.agent.hostPath (get $data "host-path" | b64dec) (printf "/var/lib/fileswarm-nodes/%s" $folder) }}
{{- end }}
