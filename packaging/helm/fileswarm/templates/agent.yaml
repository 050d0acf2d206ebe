{{- if .Values.agent.enabled }}
{{- $values := .Values.agent }}
{{- $subscriptions := list }}
{{- range $values.subscriptions }}
  {{- $defaults := dict "attachable" true "into" (printf "/data/models/%s" .folder) }}
  {{- $subscriptions = append $subscriptions (mergeOverwrite $defaults (omit . "folder")) }}
{{- end }}
{{- $agent := dict "root" . "name" "agent" "subscriptions" $subscriptions "settings" (dict "recreate-folders" true) }}
{{- include "fileswarm.configMap" $agent }}

{{- /* A pod cannot read its node's labels without the API, so each zone has a DaemonSet. The last one takes all other nodes. */}}
{{- range $zone := append $values.zones "" }}
{{- $labels := dict "fileswarm/site" $zone }}
{{- $zonal := merge (dict "suffix" $zone "site" $zone "labels" $labels "config" (include "fileswarm.config" $agent)) $agent }}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {{- include "fileswarm.metadata" $zonal | nindent 2 }}
spec:
  selector:
    matchLabels:
      {{- include "fileswarm.selector" $agent | nindent 6 }}
      {{- toYaml $labels | nindent 6 }}
  updateStrategy:
    rollingUpdate: {maxUnavailable: {{ toJson $values.maxUnavailable }}}
  template:
    metadata: {{- include "fileswarm.podMetadata" $zonal | nindent 6 }}
    spec:
      {{- if $values.zones }}
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - key: {{ $values.zoneLabel }}
                    operator: {{ empty $zone | ternary "NotIn" "In" }}
                    values: {{ empty $zone | ternary $values.zones (list $zone) | toJson }}
      {{- end }}
      {{- if $values.chownHostPath }}
      {{- $user := include "fileswarm.podSecurityContext" $agent | fromYaml }}
      # The kubelet creates a host path as root, and does not apply fsGroup to it.
      initContainers:
        - name: chown
          {{- include "fileswarm.image" $agent | nindent 10 }}
          command: [chown, "{{ int $user.runAsUser }}:{{ int $user.runAsGroup }}", /data]
          workingDir: /
          resources: {{ toJson $values.resources }}
          securityContext:
            runAsNonRoot: false
            runAsUser: 0
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL], add: [CHOWN]}
          volumeMounts:
            - {name: data, mountPath: /data}
      {{- end }}
      {{- include "fileswarm.agentPodSpec" $zonal | nindent 6 }}
{{- end }}
{{- end }}
