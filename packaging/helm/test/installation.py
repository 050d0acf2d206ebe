"""One installation of the chart for a test, with an S3 server, a model to publish, and application pods."""

import argparse
import hashlib
import io
import json
import secrets
import tarfile
from contextlib import ExitStack
from pathlib import Path

from cluster import TIMEOUT_SECONDS, Failure, Json, Namespace, expect, manifest, wait_for

CHART = Path(__file__).resolve().parents[1] / "fileswarm"
EXAMPLES = CHART.parent / "examples"
POD_EXAMPLES = sorted(file.stem for file in EXAMPLES.iterdir() if file.stem != "server")
HOST_FOLDER = "/var/lib/fileswarm-test"
PUBLISHER = "deployment/fileswarm-publisher"
TRACKER = "deployment/fileswarm-tracker"
AGENTS = "app.kubernetes.io/component=agent"
PUSH = ("push", "/data/model", "team/model")
WAIT = ("--wait", f"--timeout={TIMEOUT_SECONDS}s")


class Installation:
    def __init__(self, options: argparse.Namespace, logs: Path, cleanup: ExitStack) -> None:
        self.options = options
        self.logs = logs
        self.name = f"fileswarm-test-{secrets.token_hex(4)}"
        self.s3_password = secrets.token_hex(20)
        self.peer_image = f"{options.registry}/fileswarm-peer:{options.tag}".lstrip("/")
        self.version = 0
        self.helm_output = ""
        self.values: Json = {}
        self._cleanup = cleanup
        self._node_folder = f"/host/{self.name}"
        self._hashes: dict[int, dict[str, str]] = {}

        # The cleanup runs in reverse, so the nodes' folders are removed after the pods that use them.
        self.tools = Namespace(options.context, f"{self.name}-tools", "privileged", logs, cleanup)
        self._node_shells = self._start_node_shells()
        self.nodes = sorted(self._node_shells)[:2]
        if len(self.nodes) < 2:
            raise Failure("the cluster needs two nodes without taints")
        labels = {node: self.tools.get("node", node)["metadata"]["labels"] for node in self.nodes}
        self.zones = {labels[node].get("topology.kubernetes.io/zone") for node in self.nodes} - {None}
        for folder, name in ("tracker", self.name), ("backups", f"{self.name}-backups"):
            self._create_volume(name, folder, self.nodes[0], labels[self.nodes[0]]["kubernetes.io/hostname"])
        cleanup.callback(self._delete_kept_volumes)
        self.system = Namespace(options.context, self.name, "privileged", logs, cleanup)
        self.apps = Namespace(options.context, f"{self.name}-apps", "restricted", logs, cleanup)
        self.apps.kubectl("create", f"--filename={EXAMPLES}/server.yaml")
        self._start_s3()

    def _start_node_shells(self) -> dict[str, str]:
        """Returns a pod for each node that gets an agent, through which the test sees its folder on that node."""
        container = {
            "name": "shell",
            "image": self.peer_image,
            "command": ["sleep", "infinity"],
            "securityContext": {"runAsUser": 0},
            "volumeMounts": [{"name": "host", "mountPath": "/host"}],
        }
        volume = {"name": "host", "hostPath": {"path": HOST_FOLDER, "type": "DirectoryOrCreate"}}
        labels = {"app": "shell"}
        pod = {"containers": [container], "volumes": [volume], "terminationGracePeriodSeconds": 1}
        spec = {"selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": pod}}
        self.tools.create(manifest("DaemonSet", "shell", apiVersion="apps/v1", spec=spec))
        self.tools.kubectl("rollout", "status", "daemonset/shell", f"--timeout={TIMEOUT_SECONDS}s")
        shells = {each["spec"]["nodeName"]: name for name, each in self.tools.pods().items()}
        for shell in shells.values():
            self.tools.exec(shell, "mkdir", self._node_folder)
            self._cleanup.callback(self.tools.exec, shell, "rm", "-r", self._node_folder)
        return shells

    def _create_volume(self, name: str, folder: str, node: str, host_name: str) -> None:
        """The cluster may have no provisioner."""
        self.on_node(node, f"mkdir {folder}")
        term = {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": [host_name]}]}
        spec = {
            "storageClassName": name,
            "accessModes": ["ReadWriteOnce"],
            "capacity": {"storage": "2Gi"},
            "local": {"path": f"{HOST_FOLDER}/{self.name}/{folder}"},
            "nodeAffinity": {"required": {"nodeSelectorTerms": [term]}},
        }
        self.tools.create(manifest("PersistentVolume", name, spec=spec))
        self._cleanup.callback(self.tools.kubectl, "delete", "persistentvolume", name)

    def _delete_kept_volumes(self) -> None:
        for volume in self.tools.kubectl("get", "persistentvolumes", "--output=name").split():
            if volume.startswith(f"persistentvolume/{self.name}."):
                self.tools.kubectl("delete", volume)

    def renew_tracker_volume(self) -> None:
        """Does what a provisioner would after the claims' deletion."""
        self.on_node(self.nodes[0], "find tracker backups -mindepth 1 -delete")
        for volume in self.name, f"{self.name}-backups":
            self.tools.kubectl("patch", "persistentvolume", volume, '--patch={"spec": {"claimRef": null}}')

    def _start_server(self, name: str, image: str, port: int, script: str, variables: dict[str, str]) -> str:
        container = {
            "name": name,
            "image": image,
            "command": ["sh", "-ec", script],
            "env": [{"name": key, "value": value} for key, value in variables.items()],
            "readinessProbe": {"tcpSocket": {"port": port}, "periodSeconds": 2},
        }
        metadata = {"name": name, "labels": {"app": name}}
        self.tools.create(manifest("Pod", name, metadata=metadata, spec={"containers": [container]}))
        self.tools.kubectl("expose", "pod", name, f"--port={port}")
        self.tools.await_ready()
        return f"{name}.{self.tools.name}.svc:{port}"

    def _start_s3(self) -> None:
        script = "mkdir -p /tmp/s3/models; exec minio server --quiet /tmp/s3"
        server = {"MINIO_ROOT_USER": "test", "MINIO_ROOT_PASSWORD": self.s3_password, "MINIO_UPDATE": "off"}
        client = {
            "AWS_ENDPOINT_URL": "http://" + self._start_server("s3", self.options.s3_image, 9000, script, server),
            "AWS_ACCESS_KEY_ID": "test",
            "AWS_SECRET_ACCESS_KEY": self.s3_password,
            "AWS_EC2_METADATA_DISABLED": "true",
        }
        self.system.create(manifest("Secret", "s3", stringData=client))

    def _start_mongodb(self) -> None:
        script = "mkdir /tmp/db; exec mongod --bind_ip_all --dbpath /tmp/db --wiredTigerCacheSizeGB 0.25"
        variables = {"GLIBC_TUNABLES": "glibc.pthread.rseq=1"}  # see docker-compose.yml
        address = self._start_server("mongodb", self.options.mongodb_image, 27017, script, variables)
        self.system.create(manifest("Secret", "mongodb", stringData={"uri": f"mongodb://{address}/fileswarm"}))

    def embedded_tracker(self) -> Json:
        backup = {"size": "2Gi", "storageClass": f"{self.name}-backups"}
        return {"persistence": {"storageClass": self.name}, "backup": backup}

    def configure(self) -> None:
        self.values = {
            "image": {"registry": self.options.registry, "tag": self.options.tag},
            "tracker": self.embedded_tracker(),
            "agent": {
                "hostPath": f"{HOST_FOLDER}/{self.name}/agent",
                "zones": sorted(self.zones),
                "tolerations": [],
                "settings": {"retention-grace": "5s", "reserved-space": "100Mi"},
            },
            "applications": {"claimNamespaces": [self.apps.name], "joinNamespaces": [self.apps.name]},
            "gateway": {"enabled": True, "trust": ["team"], "released": True},
            "archive": {"enabled": True, "bucket": "s3://models/test", "envFrom": [{"secretRef": {"name": "s3"}}]},
        }
        if self.options.mongodb_image:
            self._start_mongodb()
            self.values["tracker"] = {"replicas": 2, "mongodb": {"existingSecret": "mongodb"}}
        self._cleanup.callback(self.system.helm, "uninstall", "fileswarm", "--ignore-not-found")

    def upgrade(self, **changes: Json) -> None:
        self.deploy(changes, "upgrade", "--reuse-values")

    def deploy(self, values: Json, *command: str, chart: Path = CHART) -> None:
        arguments = [*command, "fileswarm", str(chart), "--values=-", "--wait"]
        self.helm_output += self.system.helm(*arguments, stdin=json.dumps(values).encode())
        self.await_deployed()

    def await_deployed(self) -> None:
        self.system.kubectl("rollout", "status", "daemonsets,deployments", f"--timeout={TIMEOUT_SECONDS}s")
        self.system.await_ready()

    def on_node(self, node: str, script: str) -> str:
        return self.tools.exec(self._node_shells[node], "sh", "-ec", f"cd {self._node_folder}; {script}")

    def wipe_nodes(self) -> None:
        wait_for("the agents to end", lambda: not self.system.pods(AGENTS))
        for node in self._node_shells:
            self.on_node(node, "rm -r agent")

    def agent(self, node: str) -> str:
        return next(name for name, pod in self.system.pods(AGENTS).items() if pod["spec"]["nodeName"] == node)

    def bytes_received(self, node: str) -> float:
        metrics = self.system.exec(self.agent(node), "curl", "-fsS", "http://127.0.0.1:7381/metrics").splitlines()
        name = 'fileswarm_agent_transfer_bytes_total{direction="received"'
        return next(float(line.split()[-1]) for line in metrics if line.startswith(name))

    def fileswarm(self, *arguments: str, pod: str = PUBLISHER, status: int = 0) -> list[Json]:
        output = self.system.exec(pod, "fileswarm", "--json", *arguments, status=status)
        return [json.loads(line) for line in output.splitlines()]

    def push(self, *options: str, is_broken: bool = False) -> None:
        """Pushes the model with the next version's number in its config.json, or a broken one, which must fail."""
        self.write_version(is_broken=is_broken)
        self.fileswarm(*PUSH, *WAIT, *options, status=int(is_broken))

    def write_version(self, is_broken: bool = False, **fields: int) -> None:
        """Prepares the publisher's folder for PUSH. The fields go into config.json."""
        self.version += 1
        model = self.options.model
        files = {str(path.relative_to(model)): path.read_bytes() for path in model.rglob("*") if path.is_file()}
        files = {name: content for name, content in files.items() if not name.startswith(".")}
        config = json.dumps({**json.loads(files["config.json"]), **fields, "test_version": self.version}).encode()
        files["config.json"] = config[:-1] if is_broken else config
        self._hashes[self.version] = {name: hashlib.sha256(content).hexdigest() for name, content in files.items()}
        has_model = "model" in self.system.exec(PUBLISHER, "ls", "/data").split()
        changed = {"config.json": files["config.json"]} if has_model else files
        self.system.exec(PUBLISHER, "tar", "-xm", "--one-top-level=/data/model", stdin=as_tar(changed))

    def rollout(self) -> Json:
        return dict(self.fileswarm("rollout", "status", "team/model")[-1]["rollout"])

    def example(self, name: str, folder: Path = EXAMPLES) -> Json:
        """Returns the pod spec of an example, with the test's images."""
        output = self.apps.kubectl("create", "--dry-run=client", "--output=json", f"--filename={folder}/{name}.yaml")
        spec: Json = json.loads(output)["spec"]["template"]["spec"]
        spec["initContainers"][0]["image"] = self.peer_image
        spec["containers"][0]["image"] = self.options.client_image
        return spec

    def create_pod(self, name: str, node: str, spec: Json | None = None) -> str:
        """Creates a pod, by default that of the example "attach"."""
        self.apps.create(manifest("Pod", name, spec={**(spec or self.example("attach")), "nodeName": node}))
        return name

    def create_pods(self, prefix: str, spec: Json | None = None) -> dict[str, str]:
        """Creates a pod on each of the two nodes, and returns their names by node."""
        return {node: self.create_pod(f"{prefix}-{index}", node, spec) for index, node in enumerate(self.nodes)}

    def loaded_version(self, pod: str) -> int:
        script = "import urllib.request as r; print(r.urlopen('http://127.0.0.1:8000').read().decode())"
        return int(json.loads(self.apps.exec(pod, "python3", "-c", script))["test_version"])

    def expect_files(self, pod: str, folder: str, version: int) -> None:
        hashes = self._hashes[version]
        lines = self.apps.exec(pod, "sha256sum", *(f"{folder}/{name}" for name in hashes)).splitlines()
        expect([line.split()[0] for line in lines], list(hashes.values()), f"the files of v{version} in {pod}")

    def expect_serving(self, version: int, *pods: str, folder: str = "/run/model/current") -> None:
        self.apps.await_ready()
        for pod in pods:
            expect(self.loaded_version(pod), version, f"the version that {pod} has loaded")
            self.expect_files(pod, folder, version)


def guide_block(word: str) -> str:
    """Returns the guide's block of code that has the word."""
    blocks = (CHART.parents[2] / "docs/guides/kubernetes.md").read_text().split("```")[1::2]
    (found,) = (block.partition("\n")[2] for block in blocks if word in block)
    return found


def rows(lines: list[Json], kind: str) -> list[Json]:
    found = [line for line in lines if line["type"] == kind]
    expect(bool(found), True, f"a line of type {kind} in {lines}")
    return found


def as_tar(files: dict[str, bytes]) -> bytes:
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w") as archive:
        for name, content in files.items():
            entry = tarfile.TarInfo(name)
            entry.size = len(content)
            archive.addfile(entry, io.BytesIO(content))
    return buffer.getvalue()
