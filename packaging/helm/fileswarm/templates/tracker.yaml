{{- $tracker := dict "root" . "name" "tracker" }}
{{- $values := .Values.tracker }}
{{- $backup := include "fileswarm.backup" . | fromJson }}
{{- /* A new release may migrate the database, so no former tracker may run beside it. "helm template" cannot see what runs. */}}
{{- $image := (include "fileswarm.image" $tracker | fromYaml).image }}
{{- $keepsImage := false }}
{{- range lookup "apps/v1" "Deployment" .Release.Namespace (include "fileswarm.name" $tracker) | dig "spec" "template" "spec" "containers" list }}
  {{- if and (eq .name "tracker") (eq .image $image) }}{{ $keepsImage = true }}{{ end }}
{{- end }}
{{- $mongodb := $values.mongodb.existingSecret -}}
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "fileswarm.metadata" $tracker | nindent 2 }}
spec:
  replicas: {{ $values.replicas }}
  {{- if and $mongodb (not $backup.enabled) $keepsImage }}
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  {{- else }}
  strategy: {type: Recreate}
  {{- end }}
  selector:
    matchLabels: {{- include "fileswarm.selector" $tracker | nindent 6 }}
  template:
    metadata: {{- include "fileswarm.podMetadata" $tracker | nindent 6 }}
    spec:
      {{- include "fileswarm.podFields" $tracker | nindent 6 }}
      containers:
        - name: tracker
          {{- include "fileswarm.containerFields" $tracker | nindent 10 }}
          args:
            - --bind=0.0.0.0
            - --management-bind=0.0.0.0
            - --data=/data/tracker
            {{- if $values.external.enabled }}
            - --advertise={{ $values.external.host }}:{{ $values.external.port }}
            {{- else }}
            - --advertise={{ include "fileswarm.trackerUrl" . }}
            {{- end }}
            - --certificate=/etc/fileswarm/secrets/tls.crt
            - --private-key=/etc/fileswarm/secrets/tls.key
            - --operator-token-file=/etc/fileswarm/secrets/operator-token
            - --invitation-file=/etc/fileswarm/secrets/node-invitation,group=nodes,ephemeral={{ int .Values.agent.offlineGraceSeconds }}
            - --invitation-file=/etc/fileswarm/secrets/service-invitation,group=nodes
            - --invitation-file=/etc/fileswarm/secrets/application-invitation,group=applications,ephemeral
            {{- if $mongodb }}
            - --mongodb-file=/etc/fileswarm/secrets/mongodb-uri
            {{- end }}
            {{- if $backup.enabled }}
            - --backup-dir=/backups
            - --backup-every={{ $backup.every }}
            - --backup-keep={{ int $backup.keep }}
            {{- with $backup.recover }}
            - --recover={{ . }}
            {{- end }}
            {{- end }}
            {{- range $values.extraArgs }}
            - {{ quote . }}
            {{- end }}
          {{- with $values.env }}
          env: {{- toYaml . | nindent 12 }}
          {{- end }}
          ports:
            - {name: https, containerPort: 8420}
            - {name: metrics, containerPort: 8421}
          {{- include "fileswarm.probes" (dict "live" "/actuator/health/liveness" "ready" "/actuator/health/readiness") | nindent 10 }}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
            - {name: secrets, mountPath: /etc/fileswarm/secrets, readOnly: true}
            {{- if $backup.enabled }}
            - {name: backups, mountPath: /backups}
            {{- end }}
            {{- range $values.extraVolumeMounts }}
            - {{ toJson . }}
            {{- end }}
      volumes:
        - name: data
          {{- if $mongodb }}
          emptyDir: {}
          {{- else }}
          {{- include "fileswarm.dataVolumeSource" $tracker | nindent 10 }}
          {{- end }}
        {{- if $backup.enabled }}
        - name: backups
          persistentVolumeClaim:
            claimName: {{ $backup.existingClaim | default (printf "%s-backups" (include "fileswarm.name" $tracker)) | quote }}
        {{- end }}
        - name: tmp
          emptyDir: {}
        - name: secrets
          projected:
            defaultMode: 0440
            sources:
              - secret:
                  name: {{ include "fileswarm.secretName" . }}
                  items:
                    {{- range list "tls.crt" "tls.key" "operator-token" "node-invitation" "service-invitation" "application-invitation" }}
                    - {key: {{ . }}, path: {{ . }}}
                    {{- end }}
              {{- if $mongodb }}
              - secret:
                  name: {{ quote $mongodb }}
                  items:
                    - {key: {{ quote $values.mongodb.key }}, path: mongodb-uri}
              {{- end }}
        {{- range $values.extraVolumes }}
        - {{ toJson . }}
        {{- end }}
---
apiVersion: v1
kind: Service
metadata: {{- include "fileswarm.metadata" $tracker | nindent 2 }}
spec:
  selector: {{- include "fileswarm.selector" $tracker | nindent 4 }}
  ports:
    - {name: https, port: 8420}
{{- include "fileswarm.externalService" (merge (dict "port" "https") $tracker) }}
{{- if not $mongodb }}
{{- include "fileswarm.claim" $tracker }}
{{- end }}
{{- include "fileswarm.claim" (merge (dict "suffix" "backups" "persistence" $backup) $tracker) }}
{{- if gt (int $values.replicas) 1 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {{- include "fileswarm.metadata" $tracker | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "fileswarm.selector" $tracker | nindent 6 }}
{{- end }}
