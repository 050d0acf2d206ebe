apiVersion: v2
name: fileswarm
description: Puts models on each node once, and rolls out new versions to the pods that use them
type: application
version: 0.11.0
appVersion: 0.11.0
kubeVersion: ">=1.29.0-0" # for sidecar containers
