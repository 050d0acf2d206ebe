# Pods that each keep their own copy of the model up to date, without a host path.
# Needs server.yaml, and a namespace in applications.joinNamespaces.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: example-subscribe
spec:
  replicas: 2
  selector:
    matchLabels: {app: example-subscribe}
  template:
    metadata:
      labels: {app: example-subscribe}
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: program,models,home
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        seccompProfile: {type: RuntimeDefault}
      initContainers:
        # Brings the program. Drop this container and the volume "program" if the server's image has /opt/fileswarm.
        - name: program
          image: fileswarm-peer:0.11.0
          command: [cp, -R, --preserve=timestamps, /opt/fileswarm, /program]
          resources:
            requests: {cpu: 100m, memory: 64Mi}
            limits: {memory: 256Mi}
          volumeMounts:
            - {name: program, mountPath: /program}
          securityContext: &restricted
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
      containers:
        - name: server
          image: python:3-slim
          command: [/opt/fileswarm/bin/fileswarm]
          args:
            - subscribe
            - team/model
            - --into=/models/model
            - --run=python3 /app/server.py current
            - --startup-check=http://127.0.0.1:8000/health # has it loaded?
            - --check=http://127.0.0.1:8000/ # does it answer correctly?
            - --ready-port=7382
          # The only probe: a liveness or start-up probe would kill the container while it waits for a version or loads one.
          readinessProbe: # must fail well within --drain, which is 5 s
            httpGet: {port: 7382, path: /ready}
            periodSeconds: 1
            failureThreshold: 2
          lifecycle: # a deleted pod keeps serving until its Service has stopped sending it requests
            preStop:
              exec: {command: [sleep, "5"]}
          envFrom:
            - configMapRef: {name: fileswarm-join}
          env:
            - {name: FILESWARM_HOME, value: /var/lib/fileswarm-home}
            - name: FILESWARM_NODE_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
          resources: # the server's, plus 768Mi
            requests: {cpu: 100m, memory: 384Mi}
            limits: {memory: 896Mi}
          volumeMounts:
            - {name: program, mountPath: /opt/fileswarm, subPath: fileswarm, readOnly: true}
            - {name: app, mountPath: /app}
            - {name: models, mountPath: /models}
            # The server can read these two. subscribe-sidecar.yaml keeps them from it.
            - {name: join, mountPath: /etc/fileswarm/join, readOnly: true}
            - {name: home, mountPath: /var/lib/fileswarm-home}
          securityContext: *restricted
      terminationGracePeriodSeconds: 35 # more than preStop plus --stop-timeout, which is 20 s
      volumes:
        - name: program
          emptyDir: {}
        - name: app
          configMap: {name: example-server}
        - name: models
          emptyDir: {}
        - name: home
          emptyDir: {}
        - name: join
          secret: {secretName: fileswarm-join, defaultMode: 0440}
