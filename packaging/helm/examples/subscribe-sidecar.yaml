# As subscribe.yaml, but with Fileswarm in a container of its own. The server must be able to reload its model.
# Servers have no common route for that. The hook uses SGLang's; docs/guides/serve-a-model.md lists others, and their traps.
# Needs server.yaml, and a namespace in applications.joinNamespaces.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: example-subscribe-sidecar
spec:
  replicas: 2
  selector:
    matchLabels: {app: example-subscribe-sidecar}
  template:
    metadata:
      labels: {app: example-subscribe-sidecar}
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: models,home
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        seccompProfile: {type: RuntimeDefault}
      initContainers:
        - name: fileswarm
          image: fileswarm-peer:0.11.0
          args:
            - subscribe
            - team/model
            - --into=/models/model
            - --foreground
            - --ready-port=7382
            # The server starts only after the first version's hook. Later hooks wait for it, and ask it once.
            - |-
              --on-update=test -n "$FILESWARM_PREVIOUS_VERSION" || exit 0
              until curl -so /dev/null http://127.0.0.1:8000/; do sleep 1; done
              curl -sS --fail-with-body -H 'Content-Type: application/json' -d "{\"model_path\": \"$FILESWARM_VERSION_PATH\"}" \
                  http://127.0.0.1:8000/update_weights_from_disk
          restartPolicy: Always # a sidecar
          startupProbe: # holds the server back until the model is there, for up to an hour
            httpGet: {port: 7382, path: /ready}
            periodSeconds: 1
            failureThreshold: 3600
          envFrom:
            - configMapRef: {name: fileswarm-join}
          env:
            - name: FILESWARM_NODE_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
          resources:
            requests: {cpu: 100m, memory: 256Mi}
            limits: {memory: 768Mi}
          volumeMounts:
            - {name: models, mountPath: /models}
            - {name: join, mountPath: /etc/fileswarm/join, readOnly: true}
            - {name: home, mountPath: /data} # keeps the agent's key from the server
          securityContext: &restricted
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
      containers:
        - name: server
          image: python:3-slim
          command: [python3, /app/server.py, /models/model/current]
          readinessProbe:
            httpGet: {port: 8000}
            periodSeconds: 2
          lifecycle: # a deleted pod keeps serving until its Service has stopped sending it requests
            preStop:
              exec: {command: [sleep, "5"]}
          volumeMounts:
            - {name: app, mountPath: /app}
            - {name: models, mountPath: /models, readOnly: true}
          securityContext: *restricted
      terminationGracePeriodSeconds: 35 # more than preStop plus the longest request
      volumes:
        - name: app
          configMap: {name: example-server}
        - name: models
          emptyDir: {}
        - name: home
          emptyDir: {}
        - name: join
          secret: {secretName: fileswarm-join, defaultMode: 0440}
