{{/*
What the pods that run an agent share. These templates take a component (see _objects.tpl), which may also have "settings" and
"subscriptions" for config.toml. A component whose values have a name joins under it, with a key from the Secret.
The others are ephemeral members, named after their node or component.
*/}}

{{/* JSON's scalars and arrays are valid TOML. toToml would write integers as floats. */}}
{{- define "fileswarm.config" -}}
{{- $ports := dict "port-range" "7000" "metrics-port" 7381 "metrics-bind" "0.0.0.0" }}
{{- $given := (get .root.Values .name).settings | default dict }}
{{- $defaults := .settings | default dict }}
{{- $owners := dict }}
{{- range $owner, $fingerprint := .root.Values.fingerprints }}
  {{- $_ := set $owners "fingerprints" (append ($owners.fingerprints | default list) (printf "%s=%s" $owner $fingerprint)) }}
{{- end }}
{{- range $key, $value := mergeOverwrite dict $defaults $owners $given $ports -}}
{{ $key }} = {{ toRawJson $value }}
{{ end }}
{{- range .subscriptions }}
[[subscription]]
{{ range $key, $value := . -}}
{{ $key }} = {{ toRawJson $value }}
{{ end }}
{{- end }}
{{- end }}

{{- define "fileswarm.configMap" }}
---
apiVersion: v1
kind: ConfigMap
metadata: {{- include "fileswarm.metadata" . | nindent 2 }}
data:
  config.toml: | {{- include "fileswarm.config" . | trim | nindent 4 }}
{{- end }}

{{/* Also takes an optional "site". */}}
{{- define "fileswarm.agentPodSpec" -}}
{{- $values := get .root.Values .name }}
{{- /* A gateway with a volume keeps a token of its own there. */}}
{{- $takesToken := and (eq .name "gateway") (not $values.open) (not ($values.persistence).enabled) }}
{{- $isNode := eq .name "agent" -}}
{{ include "fileswarm.podFields" . }}
containers:
  - name: {{ .name }}
    {{- include "fileswarm.containerFields" . | nindent 4 }}
    # The settings are linked, because a mount below a missing home would create that home as root.
    workingDir: /data
    command:
      - sh
      - -ec
      - |
        {{- if $isNode }}
        {{- .root.Files.Get "files/prepare-node.sh" | trim | nindent 8 }}
        {{- end }}
        mkdir -p -m 700 "$FILESWARM_HOME"
        ln -sf /etc/fileswarm/config/config.toml "$FILESWARM_HOME"
        {{- if $takesToken }}
        install -D -m 600 /etc/fileswarm/secrets/gateway-token "$FILESWARM_HOME/store/gateway/token"
        {{- end }}
        exec fileswarm peer {{- with $values.name }} {{ . }}{{ end }}
    env:
      - {name: FILESWARM_HOME, value: /data/home}
      - {name: FILESWARM_JOIN_LINK, value: {{ include "fileswarm.trackerUrl" .root | quote }}}
      - {name: FILESWARM_JOIN_CERTIFICATE_FILE, value: /etc/fileswarm/secrets/tls.crt}
      - {name: FILESWARM_JOIN_SECRET_FILE, value: /etc/fileswarm/secrets/invitation}
      {{- if $values.name }}
      - {name: FILESWARM_KEY_SECRET_FILE, value: /etc/fileswarm/secrets/key}
      {{- else if $isNode }}
      - {name: FILESWARM_NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
      - name: INSTALLATION_ID
        valueFrom: {secretKeyRef: {name: {{ include "fileswarm.secretName" .root }}, key: installation-id, optional: true}}
      - {name: DELETE_ABANDONED, value: {{ dig "settings" "delete-abandoned" false $values | quote }}}
      {{- else }}
      - {name: FILESWARM_NODE_NAME, value: {{ .name }}}
      {{- end }}
      {{- with .site }}
      - {name: FILESWARM_SITE, value: {{ quote . }}}
      {{- end }}
      {{- range $values.env }}
      - {{ toJson . }}
      {{- end }}
    ports:
      - {name: peer, containerPort: 7000}
      - {name: metrics, containerPort: 7381}
    {{- /* /ready would fail until the first push, and so would "helm install --wait". */}}
    {{- $probes := include "fileswarm.probes" (dict "live" "/healthz" "ready" (ternary "/healthz?folders" "/healthz" $isNode)) | fromYaml }}
    {{- with .readinessProbe }}
      {{- $_ := set $probes "readinessProbe" . }}
    {{- end }}
    {{- toYaml $probes | nindent 4 }}
    volumeMounts:
      - {name: data, mountPath: /data}
      - {name: tmp, mountPath: /tmp}
      - {name: config, mountPath: /etc/fileswarm/config, readOnly: true}
      - {name: secrets, mountPath: /etc/fileswarm/secrets, readOnly: true}
      {{- range $values.extraVolumeMounts }}
      - {{ toJson . }}
      {{- end }}
volumes:
  - name: data
    {{- if $isNode }}
    hostPath: {path: {{ include "fileswarm.hostPath" .root | quote }}, type: DirectoryOrCreate}
    {{- else }}
    {{- include "fileswarm.dataVolumeSource" . | nindent 4 }}
    {{- end }}
  - name: tmp
    emptyDir: {}
  - name: config
    configMap: {name: {{ include "fileswarm.name" . }}, defaultMode: 0444}
  - name: secrets
    secret:
      secretName: {{ include "fileswarm.secretName" .root }}
      defaultMode: 0440
      items:
        - {key: tls.crt, path: tls.crt}
        {{- if $takesToken }}
        - {key: gateway-token, path: gateway-token}
        {{- end }}
        {{- if $values.name }}
        - {key: service-invitation, path: invitation}
        - {key: {{ .name }}-key, path: key}
        {{- else }}
        - {key: node-invitation, path: invitation}
        {{- end }}
  {{- range $values.extraVolumes }}
  - {{ toJson . }}
  {{- end }}
{{- end }}

{{/* Also takes an optional "readinessProbe". */}}
{{- define "fileswarm.agentDeployment" -}}
{{- $values := get .root.Values .name }}
{{- include "fileswarm.configMap" . }}
{{- include "fileswarm.claim" . }}
---
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "fileswarm.metadata" . | nindent 2 }}
spec:
  replicas: {{ $values.replicas | default 1 }}
  {{- if or $values.name ($values.persistence).enabled }}
  # Two agents must not share a key or a home.
  strategy: {type: Recreate}
  {{- else }}
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  {{- end }}
  selector:
    matchLabels: {{- include "fileswarm.selector" . | nindent 6 }}
  template:
    metadata: {{- include "fileswarm.podMetadata" (merge (dict "config" (include "fileswarm.config" .)) .) | nindent 6 }}
    spec: {{- include "fileswarm.agentPodSpec" . | nindent 6 }}
{{- end }}
