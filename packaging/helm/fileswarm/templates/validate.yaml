{{- /* Rules between values, for which the schema could give no useful message. This file renders nothing. */}}
{{- if gt (len .Release.Name) 46 }}
  {{- fail "the release's name is too long for the names of its Services: use at most 46 characters" }}
{{- end }}

{{- with .Values.tracker }}
  {{- if and (gt (int .replicas) 1) (not .mongodb.existingSecret) }}
    {{- fail "several trackers cannot share the embedded store: set tracker.mongodb.existingSecret, or tracker.replicas=1" }}
  {{- end }}
  {{- if not (or .persistence.enabled .mongodb.existingSecret) }}
    {{- fail "the tracker would lose its store with its pod: enable tracker.persistence, or set tracker.mongodb.existingSecret" }}
  {{- end }}
  {{- $backup := include "fileswarm.backup" $ | fromJson }}
  {{- if and $backup.enabled (gt (int .replicas) 1) }}
    {{- fail "several trackers cannot share the backups' volume: disable tracker.backup and back up the database, or set tracker.replicas=1" }}
  {{- end }}
  {{- if and $backup.recover (ne (toString $backup.recover) "afresh") (not $backup.enabled) }}
    {{- fail "tracker.backup.recover needs the backups' volume: set tracker.backup.enabled=true, or clear the value" }}
  {{- end }}
  {{- /* A change of store also changes the data folder, so the tracker itself cannot notice it. */}}
  {{- if and $.Release.IsUpgrade (not $backup.recover) }}
    {{- $installed := lookup "apps/v1" "Deployment" $.Release.Namespace (include "fileswarm.name" (dict "root" $ "name" "tracker")) }}
    {{- $isEmbedded := not .mongodb.existingSecret }}
    {{- range dig "spec" "template" "spec" "volumes" list $installed }}
      {{- if and (eq .name "data") (ne (hasKey . "persistentVolumeClaim") $isEmbedded) }}
        {{- $problem := "changing tracker.mongodb would leave the cluster behind in its former store" }}
        {{- fail (printf "%s: move it as docs/guides/back-up-and-recover.md shows, or set tracker.backup.recover=afresh to use the new store as it is" $problem) }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}

{{- range $name, $values := pick .Values "tracker" "archive" }}
  {{- if and $values.external.enabled (not $values.external.host) }}
    {{- fail (printf "set %s.external.host to the name or address at which outside machines reach the Service" $name) }}
  {{- end }}
{{- end }}

{{- $folders := list }}
{{- range .Values.agent.subscriptions }}
  {{- if has .folder $folders }}
    {{- fail (printf "two of agent.subscriptions have the folder %q: give each its own" .folder) }}
  {{- end }}
  {{- $folders = append $folders .folder }}
  {{- range $key, $_ := pick . "check" "startup-check" "check-timeout" "run" }}
    {{- $problem := printf "agent.subscriptions has %q, but the servers run in your pods, not beside a node's agent" $key }}
    {{- fail (printf "%s: use \"attach --%s\" in those pods, as packaging/helm/examples/attach.yaml shows" $problem $key) }}
  {{- end }}
  {{- if regexMatch "/[*]:v[0-9]+$" .artifact }}
    {{- fail (printf "agent.subscriptions has %q, but a wildcard cannot be pinned: name one artifact" .artifact) }}
  {{- end }}
{{- end }}

{{- range .Values.archive.artifacts }}
  {{- if regexMatch ":v[0-9]+$" . }}
    {{- fail (printf "archive.artifacts has %q, but an archive cannot be pinned: name a tag, or none" .) }}
  {{- end }}
{{- end }}

{{- if and .Release.IsUpgrade .Values.agent.enabled }}
  {{- $installed := lookup "apps/v1" "DaemonSet" .Release.Namespace (include "fileswarm.name" (dict "root" . "name" "agent")) }}
  {{- range dig "spec" "template" "spec" "volumes" list $installed }}
    {{- if and (eq .name "data") (ne .hostPath.path (include "fileswarm.hostPath" $)) }}
      {{- $problem := "agent.hostPath cannot change in an upgrade, because the applications' claims are bound to it" }}
      {{- fail (printf "%s: set agent.hostPath=%s, or first uninstall the release and delete those claims" $problem .hostPath.path) }}
    {{- end }}
  {{- end }}
{{- end }}

{{- with .Values.gateway }}
  {{- if and .enabled (gt (int .replicas) 1) (.persistence).enabled }}
    {{- fail "several gateways cannot share a volume: disable gateway.persistence, or set gateway.replicas=1" }}
  {{- end }}
{{- end }}

{{- if and .Values.mirror.enabled (not .Values.mirror.patterns) }}
  {{- fail "the mirror would fetch nothing: set mirror.patterns, such as [hf://Qwen/*]" }}
{{- end }}

{{- with .Values.archive }}
  {{- if and .enabled (not (or .bucket (.persistence).enabled)) }}
    {{- fail "the archive would lose its versions with its pod: set archive.bucket, or enable archive.persistence" }}
  {{- end }}
{{- end }}
