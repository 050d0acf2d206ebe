# Pods that each download the released version once, without a host path.
# Needs server.yaml, and a namespace in applications.joinNamespaces.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: example-get
spec:
  replicas: 2
  selector:
    matchLabels: {app: example-get}
  template:
    metadata:
      labels: {app: example-get}
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: models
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
          args: [get, team/model, --released, --into=/models]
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
          securityContext: &restricted
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
      containers:
        - name: server
          image: python:3-slim
          command: [python3, /app/server.py, /models/model]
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
        - name: join
          secret: {secretName: fileswarm-join, defaultMode: 0440}
