# As attach.yaml, but with Fileswarm in a container of its own. The server must be able to reload its model.
# Servers have no common route for that. The hook uses SGLang's; docs/guides/serve-a-model.md lists others, and their traps.
# Needs server.yaml, and a namespace in applications.claimNamespaces.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: example-attach-sidecar
spec:
  replicas: 2
  selector:
    matchLabels: {app: example-attach-sidecar}
  template:
    metadata:
      labels: {app: example-attach-sidecar}
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: link
    spec:
      # Run these pods only on nodes with an agent: repeat agent.nodeSelector here, and your tolerations in agent.tolerations.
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
            - attach
            - /models/model
            - --link=/run/model/current
            - --ready-port=7382
            # Without a hook, the pod keeps its first version. This one waits for a starting server, and asks it once.
            - |-
              --on-update=until curl -so /dev/null http://127.0.0.1:8000/; do sleep 1; done
              curl -sS --fail-with-body -H 'Content-Type: application/json' -d "{\"model_path\": \"$FILESWARM_VERSION_PATH\"}" \
                  http://127.0.0.1:8000/update_weights_from_disk
          restartPolicy: Always # a sidecar
          startupProbe: # holds the server back until the model is there, for up to an hour
            httpGet: {port: 7382, path: /ready}
            periodSeconds: 1
            failureThreshold: 3600
          resources:
            requests: {cpu: 10m, memory: 64Mi}
            limits: {memory: 128Mi}
          volumeMounts: # at the same paths as in the server
            - {name: models, mountPath: /models, readOnly: true}
            - {name: link, mountPath: /run/model}
          securityContext: &restricted
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
      containers:
        - name: server
          image: python:3-slim
          command: [python3, /app/server.py, /run/model/current]
          readinessProbe:
            httpGet: {port: 8000}
            periodSeconds: 2
          lifecycle: # a deleted pod keeps serving until its Service has stopped sending it requests
            preStop:
              exec: {command: [sleep, "5"]}
          volumeMounts:
            - {name: app, mountPath: /app}
            - {name: models, mountPath: /models, readOnly: true}
            - {name: link, mountPath: /run/model, readOnly: true}
          securityContext: *restricted
      terminationGracePeriodSeconds: 35 # more than preStop plus the longest request
      volumes:
        - name: app
          configMap: {name: example-server}
        - name: models
          persistentVolumeClaim: {claimName: fileswarm-models, readOnly: true}
        - name: link
          emptyDir: {}
