#!/usr/bin/env python3
"""Tests the chart and its examples on real pods. Needs kubectl, helm, and a cluster with at least two nodes.

It creates three namespaces and some volumes named fileswarm-test-*, a priority class, and a folder in
/var/lib/fileswarm-test on every node without taints. It removes them at the end, also after a failure.
"""

import argparse
import base64
import shutil
import signal
import sys
import tempfile
import time
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path

from cluster import Failure, Json, container_statuses, expect, manifest, wait_for
from installation import AGENTS, TRACKER, WAIT, Installation, rows
from lifecycle import abandoned, afresh, from_release, lost_volume, new_namespace, reinstall, reserve
from serving import deletion, out_of_memory, rebuilt, restart, server_pid, supervisor, survive

Step = Callable[[Installation], None]


def install(test: Installation) -> None:
    """One helm install and one push put the model into pods on two nodes"""
    test.deploy(test.values, "install")
    pods = test.create_pods("first")
    test.push()
    test.expect_serving(1, *pods.values())
    members = rows(test.fileswarm("admin", "members", pod=TRACKER), "member")
    expect({member.get("site") for member in members} - {None}, test.zones, "the sites")


def restricted(test: Installation) -> None:
    """All pods but the DaemonSet's pass the restricted level, and an application cannot write to the claim"""
    for deployment in test.system.get("deployments")["items"]:
        pod = manifest("Pod", deployment["metadata"]["name"], spec=deployment["spec"]["template"]["spec"])
        test.apps.create(pod, "--dry-run=server")
    reader = test.create_pod("reader", test.nodes[0])
    test.apps.await_ready()
    error = test.apps.exec(reader, "sh", "-c", "touch /models/file 2>&1", status=1)
    expect(error.rpartition(": ")[2], "Read-only file system", "the result of a write")


def share(test: Installation) -> None:
    """A second pod on a node is ready without a transfer or a copy"""
    node = test.nodes[0]
    test.expect_serving(test.version, test.create_pod("one", node))
    inodes = "find . -type f -printf '%D %i %p\\n' | sort"
    files = test.on_node(node, f"cd agent/models/model/current; {inodes}")
    # The agent counts from zero again, and has no links whose keep-alives would count.
    restart_agent(test, node)
    received = test.bytes_received(node)
    test.expect_serving(test.version, test.create_pod("two", node))
    expect(test.bytes_received(node), received, "the bytes that the node has received")
    for pod in "one", "two":
        expect(test.apps.exec(pod, "sh", "-ec", f"cd /run/model/current; {inodes}"), files, f"the inodes in {pod}")


def restart_agent(test: Installation, node: str) -> None:
    count = len(test.system.pods(AGENTS))
    test.system.kubectl("delete", "pod", test.agent(node))
    wait_for("the new agent", lambda: len(test.system.pods(AGENTS)) == count)
    test.system.await_ready()
    test.system.exec(test.agent(node), "curl", "-fsS", "--retry", "8", "http://127.0.0.1:7381/ready")


def retain(test: Installation) -> None:
    """A pod without a hook keeps its files through three pushes and an agent's restart, and then frees them"""
    node, version = test.nodes[0], test.version

    def is_deleted(number: int) -> bool:
        return f"v{number}" not in test.on_node(node, "ls agent/models/model/versions").split()

    spec = test.example("attach-sidecar")
    sidecar = spec["initContainers"][0]
    sidecar["args"] = [each for each in sidecar["args"] if not each.startswith("--on-update")]
    test.expect_serving(version, test.create_pod("pinned", node, spec))
    test.push()
    test.push()
    restart_agent(test, node)
    test.push()
    wait_for("the deletion of a newer, unused version", lambda: is_deleted(version + 1))
    test.expect_serving(version, "pinned")
    test.apps.kubectl("delete", "pod", "pinned")
    wait_for("the deletion of the pod's version", lambda: is_deleted(version))


def canary(test: Installation) -> None:
    """A pod's failed hook halts a canary rollout, the other node never switches, and new pods start"""
    spec = test.example("attach-sidecar")
    good, pods = test.version, test.create_pods("judge", spec)
    test.expect_serving(good, *pods.values())
    stat_link = "stat -c '%N %y' agent/models/model/current"
    links = {node: test.on_node(node, stat_link) for node in pods}

    test.push("--canary=1", is_broken=True)
    test.expect_serving(good, *pods.values(), *test.create_pods("during-halt", spec).values())
    status = test.fileswarm("rollout", "status", "team/model")
    expect(status[-1]["rollout"]["phase"], "halted", "the rollout's phase")
    reasons = " ".join(each["reason"] for each in rows(status, "subscriber") if each["state"] == "failed")
    expect("Expecting" in reasons, True, f"the server's error in {reasons!r}")
    others = [node for node, pod in pods.items() if pod not in reasons]
    expect(len(others), 1, f"the number of pods that {reasons!r} does not name")
    expect(test.on_node(others[0], stat_link), links[others[0]], "the other node's link")
    expect(test.apps.kubectl("logs", pods[others[0]]).count("POST"), 0, "the reloads on the other node")

    test.push("--canary=1")
    test.expect_serving(test.version, *test.apps.pods())


def upgrade(test: Installation) -> None:
    """helm upgrade and deleting the tracker's pod during a rollout lose nothing"""
    former, pods = test.version, test.create_pods("steady", test.example("attach-sidecar")).values()
    test.expect_serving(former, *pods)

    def state() -> Json:
        rollout = test.rollout()
        return {
            "rollout": [rollout[key] for key in ("version", "phase", "startedAt", "subscribers")],
            "members": sorted(row["name"] for row in rows(test.fileswarm("admin", "members", pod=TRACKER), "member")),
            "versions": [row["version"] for row in rows(test.fileswarm("versions", "team/model"), "version")],
            "secrets": hash(str(test.system.get("secret", "fileswarm-secrets")["data"])),
            "loaded": [test.loaded_version(pod) for pod in pods],
        }

    test.push("--canary=1", "--pause", "--require=canaries")
    before = state()
    expect(sorted(before["loaded"]), [former, test.version], "the versions during the pause")
    change = {"podAnnotations": {"test": "upgraded"}}
    test.upgrade(tracker=change, agent=change)
    test.system.kubectl("delete", "pods", "--selector=app.kubernetes.io/component=tracker")
    test.system.kubectl("rollout", "status", TRACKER)
    test.system.await_ready()
    expect(state(), before, "the state after the restarts")
    test.fileswarm("rollout", "promote", "team/model", *WAIT, "--require=all")
    test.expect_serving(test.version, *pods)


def in_pod(test: Installation) -> None:
    """get as an init container, and subscribe with --run or as a sidecar, work without a host path"""
    test.create_pod("get", test.nodes[0], test.example("get"))
    test.create_pod("subscribe", test.nodes[1], test.example("subscribe"))
    test.create_pod("sidecar", test.nodes[1], test.example("subscribe-sidecar"))
    test.expect_serving(test.version, "get", folder="/models/model")
    test.push()
    test.expect_serving(test.version, "subscribe", "sidecar", folder="/models/model/current")
    environment = test.apps.exec("subscribe", "cat", f"/proc/{server_pid(test, 'subscribe')}/environ")
    names = {variable.partition("=")[0] for variable in environment.split("\0")}
    probed = {"FILESWARM_NODE_NAME", "FILESWARM_JOIN_LINK", "FILESWARM_JOIN_SECRET_FILE", "LC_ALL"}
    expect(names & probed, {"FILESWARM_NODE_NAME"}, "the server's variables")


def bucket(test: Installation) -> None:
    """With every cache wiped and the publisher gone, pods start from the archive's bucket"""
    off, on = {"enabled": False}, {"enabled": True}
    test.upgrade(publisher=off, agent=off, archive=off, gateway=off)
    wait_for("all but the tracker to end", lambda: not test.system.pods("app.kubernetes.io/component!=tracker"))
    test.wipe_nodes()
    test.upgrade(agent=on, archive=on, gateway=on)
    test.expect_serving(test.version, *test.create_pods("restored").values())


def gateway(test: Installation) -> None:
    """A pod loads the model through the gateway with only HF_ENDPOINT and HF_TOKEN set"""
    expect_from_gateway(test, test.version)


def released(test: Installation) -> None:
    """get --released and the gateway give the last good version until a rollout releases the new one"""
    good = test.version
    test.expect_serving(good, test.create_pod("canary", test.nodes[0]))
    test.push("--canary=1", "--pause", "--require=canaries")
    test.expect_serving(good, test.create_pod("get", test.nodes[1], test.example("get")), folder="/models/model")
    expect_from_gateway(test, good)
    test.fileswarm("rollout", "promote", "team/model", *WAIT, "--require=all")


def expect_from_gateway(test: Installation, version: int) -> None:
    spec = test.example("get")
    token = test.system.exec("deployment/fileswarm-gateway", "fileswarm", "gateway", "--print-token")
    download = "import huggingface_hub as hub; print(hub.snapshot_download('team/model', cache_dir='/tmp/hub'))"
    script = f'ln -s "$(python3 -c "{download}")" /tmp/model; exec python3 /app/server.py /tmp/model'
    spec["containers"][0].update(
        command=["sh", "-ec", script],
        env=[
            {"name": "HF_ENDPOINT", "value": f"http://fileswarm-gateway.{test.system.name}.svc:7380"},
            {"name": "HF_TOKEN", "value": token},
        ],
        volumeMounts=[{"name": "app", "mountPath": "/app"}, {"name": "models", "mountPath": "/tmp"}],
    )
    test.apps.create(manifest("Pod", "client", spec={**spec, "initContainers": []}))
    test.expect_serving(version, "client", folder="/tmp/model")


def secrets(test: Installation) -> None:
    """No secret is in a container's log or in helm's output"""
    data = test.system.get("secret", "fileswarm-secrets")["data"]
    values = {key: base64.b64decode(data[key]).decode() for key in data.keys() - {"tls.crt", "installation-id"}}
    values["tls.key"] = values["tls.key"].splitlines()[-3]
    values["the S3 password"] = test.s3_password
    values["a join link"] = ":8420#"
    logs = {log.name: log.read_text() for log in test.logs.iterdir()} | {"helm": test.helm_output}
    for container in ".tracker.", ".agent.", ".publisher.", ".archive.", ".gateway.", ".server.":
        expect(any(text for name, text in logs.items() if container in name), True, f"a log named *{container}*")
    expect([(key, name) for key, value in values.items() for name in logs if value in logs[name]], [], "leaks")


OPTIONAL_STEPS: list[Step] = [
    restricted,
    share,
    retain,
    canary,
    upgrade,
    restart,
    out_of_memory,
    survive,
    supervisor,
    rebuilt,
    released,
    in_pod,
    deletion,
    reserve,
    reinstall,
    lost_volume,
    new_namespace,
    abandoned,
    bucket,
    gateway,
    secrets,
    afresh,
]


def run_step(step: Step, test: Installation) -> None:
    print(f"{step.__name__}: {step.__doc__} ... ", end="", flush=True)
    start = time.monotonic()
    try:
        step(test)
        for name, pod in (test.system.pods() | test.apps.pods()).items():
            expect(sum(each["restartCount"] for each in container_statuses(pod)), 0, f"the restarts of {name}")
    except Failure as failure:
        print(f"FAILED\n{failure}", flush=True)
        for namespace in test.system, test.apps:
            namespace.pods()
            (test.logs / f"{namespace.name}.txt").write_text(namespace.kubectl("describe", "pods"))
        if test.options.pause:
            input(f"Inspect the namespaces {test.name}*, then press Enter to delete them. ")
        raise Failure(f"the step {step.__name__} failed") from failure
    test.apps.kubectl("delete", "pods", "--all")
    print(f"ok ({time.monotonic() - start:.0f} s)", flush=True)


def parse_options() -> argparse.Namespace:
    names = [step.__name__ for step in OPTIONAL_STEPS]
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--context", required=True, help="the kubectl context; the current one is never used")
    parser.add_argument("--model", required=True, type=Path, help="the folder of a small model, with a config.json")
    parser.add_argument("--registry", default="", help="the registry of fileswarm-tracker and fileswarm-peer")
    parser.add_argument("--tag", required=True, help="the tag of those images")
    parser.add_argument("--client-image", required=True, help="an image with python3 and huggingface_hub")
    parser.add_argument("--rebuilt-image", help="that image with a copy of /opt/fileswarm, for the step rebuilt")
    parser.add_argument("--s3-image", required=True, help="an image with sh and minio")
    parser.add_argument("--mongodb-image", help="an image with sh and mongod, to test two trackers on it")
    parser.add_argument("--former-helm", type=Path, help="an earlier release's packaging/helm, to install and upgrade")
    parser.add_argument("--former-tag", default="0.10.0", help="the tag of that release's images")
    parser.add_argument("--only", nargs="*", choices=names, help="the steps after the installation")
    parser.add_argument("--pause", action="store_true", help="after a failure, wait before cleaning up")
    options = parser.parse_args()
    if options.only is None:
        options.only = [name for name in names if name != "rebuilt" or options.rebuilt_image]
        if options.mongodb_image:
            options.only.remove("lost_volume")
    if "rebuilt" in options.only and not options.rebuilt_image:
        parser.error("the step rebuilt needs --rebuilt-image")
    if not options.context:
        parser.error("--context is empty; see kubectl config get-contexts")
    if not (options.model / "config.json").is_file():
        parser.error(f"{options.model} has no config.json")
    if not (shutil.which("kubectl") and shutil.which("helm")):
        parser.error("kubectl and helm must be on the PATH")
    return options


def main() -> None:
    options = parse_options()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # so that the cleanup runs
    logs = Path(tempfile.mkdtemp(prefix="fileswarm-test-"))
    try:
        with ExitStack() as cleanup:
            test = Installation(options, logs, cleanup)
            test.configure()
            run_step(from_release if options.former_helm else install, test)
            for step in (each for each in OPTIONAL_STEPS if each.__name__ in [*options.only, "secrets"]):
                run_step(step, test)
    except Failure as failure:
        sys.exit(f"{failure}\nThe pods' logs are in {logs}")
    shutil.rmtree(logs)


if __name__ == "__main__":
    main()
