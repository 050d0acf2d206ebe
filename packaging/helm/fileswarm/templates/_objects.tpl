{{/*
Names, labels and objects that several components share. Unless a template says otherwise, it takes a component:
a dict with "root", the chart's context, and "name", the component's key in the values.
*/}}

{{- define "fileswarm.name" -}}
{{ .root.Release.Name }}-{{ .name }}
{{- end }}

{{- define "fileswarm.selector" -}}
app.kubernetes.io/name: fileswarm
app.kubernetes.io/instance: {{ .root.Release.Name | quote }}
app.kubernetes.io/component: {{ .name }}
{{- end }}

{{- define "fileswarm.labels" -}}
{{ include "fileswarm.selector" . }}
app.kubernetes.io/version: {{ .root.Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .root.Release.Service }}
{{- end }}

{{/* Also takes an optional "suffix" and "namespace". */}}
{{- define "fileswarm.metadata" -}}
name: {{ include "fileswarm.name" . }}{{ with .suffix }}-{{ . }}{{ end }}
namespace: {{ .namespace | default .root.Release.Namespace | quote }}
labels: {{- include "fileswarm.labels" . | nindent 2 }}
{{- end }}

{{/* Takes the chart's context. */}}
{{- define "fileswarm.trackerUrl" -}}
https://{{ .Release.Name }}-tracker.{{ .Release.Namespace }}.svc:8420
{{- end }}

{{/* Takes the chart's context, and returns tracker.backup as JSON. "helm upgrade --reuse-values" from an earlier chart brings no defaults. */}}
{{- define "fileswarm.backup" -}}
{{- $tracker := .Values.tracker }}
{{- $backup := $tracker.backup | default dict | mergeOverwrite (dict "every" "1h" "keep" 48 "size" "5Gi") }}
{{- if not (kindIs "bool" ($tracker.backup).enabled) }}
  {{- $_ := set $backup "enabled" (eq (int $tracker.replicas) 1) }}
  {{- /* The cluster may have no default class. */}}
  {{- $_ := set $backup "storageClass" ($backup.storageClass | default $tracker.persistence.storageClass) }}
{{- end }}
{{- toJson $backup }}
{{- end }}

{{/* For a second claim, also takes its "suffix" and "persistence". */}}
{{- define "fileswarm.claim" -}}
{{- $persistence := .persistence | default (get .root.Values .name).persistence | default dict }}
{{- if and $persistence.enabled (not $persistence.existingClaim) }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  {{- include "fileswarm.metadata" . | nindent 2 }}
  annotations:
    helm.sh/resource-policy: keep
spec:
  accessModes: [ReadWriteOnce]
  {{- with $persistence.storageClass }}
  storageClassName: {{ quote . }}
  {{- end }}
  resources:
    requests:
      storage: {{ required (printf "%s.persistence needs a size or an existingClaim" .name) $persistence.size }}
{{- end }}
{{- end }}

{{- define "fileswarm.dataVolumeSource" -}}
{{- $persistence := (get .root.Values .name).persistence | default dict }}
{{- if $persistence.enabled -}}
persistentVolumeClaim: {claimName: {{ $persistence.existingClaim | default (include "fileswarm.name" .) | quote }}}
{{- else -}}
emptyDir: {}
{{- end }}
{{- end }}

{{/* Also takes "port", the name of the container's port. */}}
{{- define "fileswarm.externalService" -}}
{{- $external := (get .root.Values .name).external | default dict }}
{{- if $external.enabled }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "fileswarm.metadata" (merge (dict "suffix" "external") .) | nindent 2 }}
  annotations: {{ toJson $external.annotations }}
spec:
  type: {{ $external.type }}
  {{- if eq .name "tracker" }}
  # The tracker lists and limits machines by their source address.
  externalTrafficPolicy: Local
  {{- else }}
  # The tracker checks this address while the agent starts.
  publishNotReadyAddresses: true
  {{- end }}
  {{- with $external.loadBalancerSourceRanges }}
  loadBalancerSourceRanges: {{ toJson . }}
  {{- end }}
  selector: {{- include "fileswarm.selector" . | nindent 4 }}
  ports:
    - port: {{ $external.port }}
      targetPort: {{ .port }}
      {{- if eq $external.type "NodePort" }}
      nodePort: {{ $external.port }}
      {{- end }}
{{- end }}
{{- end }}
