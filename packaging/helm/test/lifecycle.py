"""The steps of on_cluster.py for full disks, changed values, and repeated installations."""

import copy
import json
import tempfile

from cluster import Json, expect, is_ready, manifest, run, wait_for
from installation import AGENTS, CHART, EXAMPLES, PUBLISHER, PUSH, WAIT, Installation, guide_block, rows
from serving import add_to_service, remove_from_service, steady_client


def conditions(test: Installation) -> Json:
    """A pod's conditions have the time at which its readiness last changed."""
    return {name: pod["status"]["conditions"] for name, pod in test.apps.pods().items()}


def expect_scheduled_pod(test: Installation) -> None:
    """Only the scheduler checks all of a claim, so this pod names no node."""
    test.apps.create(manifest("Pod", "scheduled", spec=test.example("attach-sidecar")))
    test.expect_serving(test.version, "scheduled")


def install_former(test: Installation) -> list[str]:
    """Installs the earlier release's chart, and returns pods of its example that serve the first version."""
    folder, tag = test.options.former_helm, test.options.former_tag
    values = copy.deepcopy(test.values)
    values["image"]["tag"] = tag
    test.deploy(values, "install", chart=folder / "fileswarm")
    test.apps.kubectl("replace", f"--filename={folder}/examples/server.yaml")
    spec = test.example("attach", folder / "examples")
    spec["initContainers"][0]["image"] = f"{test.peer_image.rpartition(':')[0]}:{tag}"
    pods = test.create_pods("former", spec).values()
    test.push()
    test.expect_serving(1, *pods)
    return list(pods)


def expect_image_tag(test: Installation, tag: str) -> None:
    running = [pod for pod in test.system.pods().values() if "deletionTimestamp" not in pod["metadata"]]
    images = {container["image"] for pod in running for container in pod["spec"]["containers"]}
    expect({image.rpartition(":")[2] for image in images}, {tag}, "the tags of the chart's images")


def push_and_roll_back(test: Installation, *pods: str) -> None:
    good = test.loaded_version(pods[0])
    test.push("--canary=1", "--batch=1")
    test.expect_serving(test.version, *pods)
    test.fileswarm("rollback", "team/model", *WAIT)
    test.expect_serving(good, *pods)


def from_release(test: Installation) -> None:
    """A client loses no request through helm upgrade from an earlier release, nor in the rollouts after it"""
    former = install_former(test)
    with steady_client(test, *former):
        before = conditions(test)
        test.upgrade(image=test.values["image"])
        expect_image_tag(test, test.options.tag)
        test.expect_serving(1, *former)
        expect(conditions(test), before, "the pods' conditions")

        test.apps.kubectl("replace", f"--filename={EXAMPLES}/server.yaml")
        recreated = test.create_pods("recreated").values()
        test.expect_serving(1, *recreated)
        add_to_service(test, *recreated)
        remove_from_service(test, *former)
        test.apps.kubectl("delete", "pods", *former)
        push_and_roll_back(test, *recreated)
    test.push()  # later steps expect the newest version


def reserve(test: Installation) -> None:
    """Nodes refuse a version that would use their reserved space, and their pods serve on"""
    good, pod = test.version, test.create_pod("kept", test.nodes[0], test.example("attach-sidecar"))
    test.upgrade(agent={"settings": {"reserved-space": "99.9%"}})
    expect({each["spec"]["priority"] for each in test.system.pods(AGENTS).values()}, {10**9}, "the agents' priority")
    test.write_version()
    output = test.fileswarm(*PUSH, *WAIT, status=1)
    expect("reserved-space" in str(output), True, f"the setting's name in {output}")
    test.expect_serving(good, pod)
    test.upgrade(agent=test.values["agent"])
    test.fileswarm("rollout", "retry", "team/model", *WAIT)
    test.expect_serving(test.version, pod)


def reinstall(test: Installation) -> None:
    """Pods serve and start through helm uninstall and install, and take the next version"""
    pod = test.create_pod("steady", test.nodes[0])
    test.expect_serving(test.version, pod)
    before = conditions(test)
    test.system.helm("uninstall", "fileswarm", "--wait")
    wait_for("the chart's pods to end", lambda: not test.system.pods())
    expect_scheduled_pod(test)
    test.deploy(test.values, "install")
    expect(conditions(test)[pod], before[pod], "the pod's conditions")
    test.push("--canary=1")
    test.expect_serving(test.version, *test.apps.pods())


def lost_volume(test: Installation) -> None:
    """Pods serve through the loss of the tracker's volume, and one helm upgrade restores the last backup"""

    def await_log(text: str) -> None:
        wait_for(text, lambda: test.system.pods() and any(text in log.read_text() for log in test.logs.iterdir()))

    good, pods = test.version, test.create_pods("orphaned").values()
    test.expect_serving(good, *pods)
    test.system.exec(PUBLISHER, "sh", "-c", "mkdir -p /data/audit && echo findings > /data/audit/report")
    test.fileswarm("push", "/data/audit", "team/private", "--snapshot", "--readers=@auditors")
    test.upgrade(tracker={"backup": {"enabled": True}})  # an earlier release's values may have turned them off
    backup = "tracker", "--data=/data/tracker", "--backup=/backups"
    test.system.exec("deployment/fileswarm-tracker", "/opt/fileswarm/bin/fileswarm", *backup)
    before = conditions(test), set(test.system.pods(AGENTS))

    test.system.kubectl("scale", "deployment/fileswarm-tracker", "--replicas=0")
    wait_for("the tracker to end", lambda: not any("-tracker-" in name for name in test.system.pods()))
    test.on_node(test.nodes[0], "find tracker -mindepth 1 -delete")
    test.system.kubectl("scale", "deployment/fileswarm-tracker", "--replicas=1")
    await_log("tracker.backup.recover")
    test.expect_serving(good, *pods)
    test.upgrade(tracker={"backup": {"recover": "latest"}})

    expect((conditions(test), set(test.system.pods(AGENTS))), before, "the pods' conditions, and the agents")
    test.fileswarm("versions", "team/private")
    test.fileswarm("versions", "team/private", pod=test.agent(test.nodes[0]), status=3)
    test.push()
    test.expect_serving(test.version, *pods)
    test.fileswarm("rollback", "team/model", *WAIT)
    test.expect_serving(good, *pods)
    test.push()


def new_namespace(test: Installation) -> None:
    """helm upgrade gives a recreated namespace a claim that works"""
    test.apps.recreate()
    test.apps.kubectl("create", f"--filename={EXAMPLES}/server.yaml")
    test.upgrade()
    expect_scheduled_pod(test)


def abandoned(test: Installation) -> None:
    """A removed or reassigned folder is reported, and one value deletes it once its pods are gone"""
    node = test.nodes[0]
    pod = test.create_pod("holder", node, test.example("attach-sidecar"))
    test.expect_serving(test.version, pod)
    test.write_version()
    test.fileswarm("push", "/data/model", "team/other", "--snapshot")
    test.version -= 1

    def subscribe(name: str, folder: str, deletes: bool = False) -> Json:
        subscription = {"artifact": f"team/{name}", "folder": folder}
        return {"subscriptions": [subscription], "settings": {"delete-abandoned": deletes}, "maxUnavailable": "100%"}

    def await_log(agent: Json, text: str) -> None:
        values = json.dumps({"agent": agent}).encode()
        test.system.helm("upgrade", "fileswarm", str(CHART), "--reuse-values", "--values=-", stdin=values)
        wait_for(text, lambda: test.system.pods() and any(text in log.read_text() for log in test.logs.iterdir()))

    test.upgrade(agent=subscribe("other", "other"))
    expect('"model" gets no more updates' in test.helm_output, True, "helm's warning")
    metrics = test.system.exec(test.agent(node), "curl", "-fsS", "http://127.0.0.1:7381/metrics")
    expect('abandoned_folder{artifact="team/model"' in metrics, True, "the metric")
    test.fileswarm("rollout", "status", "team/other", *WAIT)

    await_log(subscribe("other", "model", deletes=True), "it stays for now")
    wait_for("the unused folder's deletion", lambda: test.on_node(node, "ls agent/models") == "model")
    wait_for("the other node", lambda: any(map(is_ready, test.system.pods(AGENTS).values())))
    expect(is_ready(test.system.pods()[test.agent(node)]), False, "the readiness of the agent whose folder is taken")
    test.expect_serving(test.version, pod)
    test.apps.kubectl("delete", "pod", pod)
    test.expect_serving(test.version + 1, test.create_pod("successor", node, test.example("attach-sidecar")))
    test.apps.kubectl("delete", "pod", "successor")
    test.upgrade(agent=subscribe("model", "model", deletes=True))
    test.push()
    expect_scheduled_pod(test)


def afresh(test: Installation) -> None:
    """After the namespace's deletion, an installation with the guide's Secret starts afresh on the same nodes"""
    test.system.recreate()
    test.renew_tracker_volume()
    commands = guide_block("openssl").replace("kubectl -n fileswarm", 'kubectl --context "$1" -n "$2"')
    with tempfile.TemporaryDirectory() as folder:
        run("sh", "-ec", f'cd "$3"; {commands}', "sh", test.options.context, test.system.name, folder)
    # The database and the bucket belong to the former installation.
    changes = {
        "tracker": test.embedded_tracker(),
        "archive": {},
        "existingSecret": "fileswarm-keys",
    }
    test.deploy(test.values | changes, "install")
    test.version = 0
    test.push()
    expect_scheduled_pod(test)
    expect(len(rows(test.fileswarm("versions", "team/model"), "version")), 1, "the number of versions")
