# Pods that share their node's copy of the model, and restart their server on each new version.
# Needs server.yaml, and a namespace in applications.claimNamespaces.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: example-attach
spec:
  replicas: 2
  selector:
    matchLabels: {app: example-attach}
  template:
    metadata:
      labels: {app: example-attach}
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: program,link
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
            - attach
            - /models/model
            - --link=/run/model/current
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
          resources: # the server's, plus 128Mi
            requests: {cpu: 100m, memory: 128Mi}
            limits: {memory: 256Mi}
          volumeMounts:
            - {name: program, mountPath: /opt/fileswarm, subPath: fileswarm, readOnly: true}
            - {name: app, mountPath: /app}
            - {name: models, mountPath: /models, readOnly: true}
            - {name: link, mountPath: /run/model}
          securityContext: *restricted
      terminationGracePeriodSeconds: 35 # more than preStop plus --stop-timeout, which is 20 s
      volumes:
        - name: program
          emptyDir: {}
        - name: app
          configMap: {name: example-server}
        - name: models
          persistentVolumeClaim: {claimName: fileswarm-models, readOnly: true}
        - name: link
          emptyDir: {}
