# The tracker, agent, publisher, gateway, mirror and archive each also take these Kubernetes fields:
#   resources, nodeSelector, tolerations, priorityClassName, serviceAccountName, podLabels, podAnnotations, podSecurityContext,
#   env, envFrom, extraVolumes, extraVolumeMounts, and (except for the agent) affinity and topologySpreadConstraints.
# All but the tracker take "settings": further keys of config.toml, such as {limit-up: 100MB/s}.
# All but the agent take "persistence", as shown for the tracker. Without it, their data is in an emptyDir.

image:
  # Put before both names, such as registry.example.com/ml.
  registry: ""
  tracker: fileswarm-tracker
  peer: fileswarm-peer
  # Default: the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  # Names of Secrets.
  pullSecrets: []

# Your own Secret, instead of one that the chart generates once. Required with tools that run "helm template", such as Argo CD,
# which would generate new secrets each time. Restart the pods after changing it. Its keys:
#   tls.crt, tls.key   The tracker's certificate. It may be self-signed. Agents pin its key, so renew it with the same one.
#   operator-token, node-invitation, service-invitation, application-invitation, publisher-key, mirror-key, archive-key
#                      Each has its own 24 to 128 random letters and digits.
#   gateway-token      For a gateway that has no persistence and is not open: 32 to 128 random letters and digits.
#   installation-id    Optional. When it is added or changes, the nodes start afresh, as a tracker with a new store needs.
existingSecret: ""

# Owners' keys, as "fileswarm fingerprint" prints them: {anna: "3f2a 91c0 77de 0b14 a5e8 6c39 d201 48bf"}.
# All agents accept only that key and its signed successors, whatever they have pinned.
fingerprints: {}

tracker:
  # More than one needs MongoDB.
  replicas: 1
  mongodb:
    # A Secret with the URI. Without it, the tracker uses its embedded store.
    existingSecret: ""
    key: uri
  # For the embedded store. The claim outlives "helm uninstall".
  persistence:
    enabled: true
    size: 2Gi
    # Default: the cluster's default class.
    storageClass: ""
    existingClaim: ""
  # Scheduled backups to a second volume, for a single tracker. The claim outlives "helm uninstall".
  backup:
    # true or false. If it is unset, a single tracker makes backups, and their claim has the store's class by default.
    enabled: null
    every: 1h
    keep: 48
    # With an empty store beside a backup, the tracker does not start until this is "latest", a backup's name, or "afresh".
    # A value applies to one loss only.
    recover: ""
    size: 5Gi
    # Choose storage that does not fail together with the store's.
    storageClass: ""
    existingClaim: ""
  # A second Service, for machines outside the cluster.
  external:
    enabled: false
    # LoadBalancer or NodePort.
    type: LoadBalancer
    # Where those machines reach the Service. With NodePort, the port is the node port.
    host: ""
    port: 8420
    annotations: {}
    loadBalancerSourceRanges: []
  # Further options of "fileswarm tracker".
  extraArgs: []
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    limits: {memory: 1Gi}

# The DaemonSet. Its members are in the group "nodes", as are the gateway, mirror, archive and publisher.
agent:
  enabled: true
  # "folder" is a name in the applications' claim. The other keys are those of [[subscription]] in config.toml, such as keep.
  # An artifact with a version, such as team/model:v7, pins the nodes to it.
  # The lists "include" and "exclude" keep only a part of each version.
  # Checks belong to the pods: "attach --check" and "attach --startup-check".
  subscriptions:
    - artifact: team/model
      folder: model
  # These have defaults:
  #   reserved-space: 16%       A version that would leave less free fails. Keep it above the kubelet's eviction thresholds.
  #   delete-abandoned: false   Whether to delete the files of removed subscriptions and earlier installations.
  settings: {}
  # Unless you set priorityClassName, the chart creates a class above those of applications. "" is for none.
  # Holds home/ and models/. It cannot change after the installation, and is never deleted.
  # Default: a folder below /var/lib/fileswarm-nodes.
  hostPath: ""
  # An init container hands hostPath to the agent's user. It runs as root, with the capability CHOWN only.
  # Turn it off if your nodes already have the folder, owned by that user (10001).
  chownHostPath: true
  # Values of zoneLabel. Each becomes a site, with a DaemonSet of its own. Other nodes have no site.
  zones: []
  zoneLabel: topology.kubernetes.io/zone
  # A node whose agent has been offline for this long counts as scaled in, and leaves the lists and rollouts.
  offlineGraceSeconds: 300
  # How many agents an upgrade restarts at once, in each zone.
  maxUnavailable: 10%
  # Must cover the taints of every node that runs your pods. [{operator: Exists}] covers all.
  tolerations:
    - {key: nvidia.com/gpu, operator: Exists, effect: NoSchedule}
  resources: &agentResources
    requests: {cpu: 100m, memory: 256Mi}
    limits: {memory: 768Mi}

# The namespaces must exist.
applications:
  # These get the claim RELEASE-models, with every subscription of the pod's node. Default: the release's namespace.
  # A claim stays until you delete it, also if you remove its namespace from this list.
  claimNamespaces: []
  # These get the Secret and the ConfigMap RELEASE-join, with which a pod runs "get" or "subscribe" itself.
  # Such pods are in the group "applications". With existingSecret, create that Secret yourself, from tls.crt and
  # application-invitation.
  joinNamespaces: []

# A pod in which to run "import", "push" and "rollout". Its key comes from the Secret.
publisher:
  enabled: true
  # The owner of its artifacts.
  name: team
  resources: *agentResources

# Serves artifacts and Hugging Face's clients at http://RELEASE-gateway.NAMESPACE.svc:7380.
gateway:
  enabled: false
  # More than one needs a gateway without persistence.
  replicas: 1
  # Clients need the token that "fileswarm gateway --print-token" prints in the pod. It is the Secret's gateway-token, unless
  # the gateway has persistence. If true, every pod that reaches the Service can read all public artifacts.
  open: false
  # Owners to serve to Hugging Face's clients, besides the publisher and the mirror.
  trust: []
  # Serve a tag's last good version until a rollout has released the new one.
  released: false
  cacheSize: 10GiB
  resources: *agentResources

# Fetches from the hub what the gateway's clients ask for. Give HF_TOKEN in env.
mirror:
  enabled: false
  name: mirror
  # Such as hf://Qwen/*.
  patterns: []
  hub: https://huggingface.co
  cacheSize: 50GiB
  resources: *agentResources

# Keeps versions after the publisher and the nodes are gone. It needs a bucket or persistence.
archive:
  enabled: false
  name: archive
  artifacts: [team/*]
  # s3://BUCKET/PREFIX. Each owner or artifact above gets its own prefix below it.
  # Give the AWS variables in env or envFrom, or a role through serviceAccountName.
  bucket: ""
  keep: 5
  # As for the tracker. Publishers that cannot reach pods send their data here. Pods must reach this address too.
  external:
    enabled: false
    type: LoadBalancer
    host: ""
    port: 7000
    annotations: {}
    loadBalancerSourceRanges: []
  resources: *agentResources

metrics:
  # Adds prometheus.io annotations to the pods.
  annotations: true
  # For the Prometheus Operator. The jobs are named as Fileswarm's alerts.yml expects.
  podMonitor:
    enabled: false
    labels: {}
