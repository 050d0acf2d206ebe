"""The steps of on_cluster.py for serving pods, most of which have the command "attach --run"."""

import re
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path

from cluster import Json, expect, wait_for
from installation import AGENTS, POD_EXAMPLES, PUSH, WAIT, Installation, rows

MAX_SUPERVISOR_MIB = 100
MEASURED_SECONDS = 60


def server_pid(test: Installation, pod: str) -> int:
    files = test.apps.exec(pod, "sh", "-c", "grep -lsx python3 /proc/[0-9]*/comm; true").split()
    expect(len(files), 1, f"the number of servers in {pod}")
    return int(Path(files[0]).parent.name)


def restart(test: Installation) -> None:
    """Servers that never reload take a canary rollout, and a version that does not load stops at the canary"""
    good, pods = test.version, test.create_pods("run").values()
    test.expect_serving(good, *pods)
    servers = {pod: server_pid(test, pod) for pod in pods}

    test.push("--canary=1", "--rollback-on-failure", is_broken=True)
    test.expect_serving(good, *pods)
    expect(sum(server_pid(test, pod) != servers[pod] for pod in pods), 1, "the number of restarted servers")

    test.push("--canary=1", "--soak=10s", "--batch=1")
    test.expect_serving(test.version, *pods)
    expect([pod for pod in pods if "POST" in test.apps.kubectl("logs", pod)], [], "the pods with a reload")


def out_of_memory(test: Installation) -> None:
    """A version that runs a container out of memory in the soak halts, whether its server or its supervisor dies"""
    spec = test.example("attach")
    container = spec["containers"][0]
    container["env"] = [{"name": "SERVER", "value": Path(__file__).with_name("hungry_server.py").read_text()}]
    container["args"] = [each.replace("/app/server.py", '-c "$SERVER"') for each in container["args"]]
    exhaust_canary(test, spec, workers=1)
    status = exhaust_canary(test, spec, workers=64)
    expect(status["lastState"].get("terminated", {}).get("exitCode"), 137, "the exit status of the supervisor")
    expect(status["restartCount"], 1, "the restarts of the canary")


def exhaust_canary(test: Installation, spec: Json, workers: int) -> Json:
    """Returns the status of the canary's container after its recovery."""
    good, pods = test.version, test.create_pods(f"hungry-{workers}", spec).values()
    test.expect_serving(good, *pods)
    servers = {pod: server_pid(test, pod) for pod in pods}
    test.write_version(test_workers=workers)
    test.fileswarm(*PUSH, "--canary=1", "--soak=1h")
    wait_for("the soak", lambda: test.rollout().get("soaking"))
    other, canary = sorted(pods, key=test.loaded_version)
    test.expect_serving(test.version, canary)

    test.apps.exec(canary, "touch", "/run/model/load")

    def failures() -> list[str]:
        machines = rows(test.fileswarm("rollout", "status", "team/model"), "subscriber")
        return [each["reason"] for each in machines if each["state"] == "failed"]

    reasons = wait_for("the canary to go back", failures)
    expect([canary in reason for reason in reasons], [True], f"the canary's name in {reasons}")
    test.expect_serving(good, *pods)
    expect(test.rollout()["phase"], "halted", "the rollout's phase")
    expect(server_pid(test, other), servers[other], "the other node's server")
    expect(test.apps.pods()[other]["status"]["containerStatuses"][0]["restartCount"], 0, "the other pod's restarts")

    test.fileswarm("rollback", "team/model", *WAIT)
    test.push("--canary=1")
    test.expect_serving(test.version, *pods)
    status: Json = test.apps.pods()[canary]["status"]["containerStatuses"][0]
    test.apps.kubectl("delete", "pods", *pods)
    return status


def survive(test: Installation) -> None:
    """Servers stay up and ready through an upgrade of the nodes' agents, and the soak under way goes on"""
    pods = test.create_pods("survivor").values()
    test.expect_serving(test.version, *pods)
    test.write_version()
    test.fileswarm(*PUSH, "--canary=1", "--soak=1h")
    wait_for("the soak", lambda: test.rollout().get("soaking"))
    test.apps.await_ready()

    def state() -> Json:
        """A pod's conditions have the time at which its readiness last changed."""
        return {name: (server_pid(test, name), pod["status"]["conditions"]) for name, pod in test.apps.pods().items()}

    before, agents = state(), test.system.pods(AGENTS).keys()
    test.upgrade(agent={"podAnnotations": {"test": "survive"}})
    expect(agents & test.system.pods(AGENTS).keys(), set(), "the agents that were not replaced")
    remaining = test.rollout().get("soakRemainingSeconds", 0)
    wait_for("the soak to go on", lambda: 0 < test.rollout().get("soakRemainingSeconds", 0) < remaining - 10)
    expect(state(), before, "the servers after the upgrade")
    test.fileswarm("rollout", "promote", "team/model", *WAIT, "--require=all")
    test.expect_serving(test.version, *pods)


@contextmanager
def steady_client(test: Installation, *pods: str) -> Iterator[None]:
    """Puts the pods behind a Service, and fails if a client of it loses a request during the block."""
    spec, stop_file = test.example("get"), "/tmp/stop"
    spec["containers"][0].update(
        command=["sleep", "infinity"], readinessProbe=None, volumeMounts=[{"name": "models", "mountPath": "/tmp"}]
    )
    spec.update(initContainers=[], terminationGracePeriodSeconds=1)
    client = test.create_pod("client", test.nodes[0], spec)
    test.apps.await_ready()
    test.apps.kubectl("create", "service", "clusterip", "served", "--tcp=8000")
    address = test.apps.get("service", "served")["spec"]["clusterIP"]
    script = Path(__file__).with_name("steady_client.py").read_text()
    with ThreadPoolExecutor() as background:
        failures = background.submit(test.apps.exec, client, "python3", "-c", script, address, stop_file)
        try:
            add_to_service(test, *pods)
            yield
        finally:
            test.apps.exec(client, "touch", stop_file)
            expect(failures.result(), "", "the failed requests")
    test.apps.kubectl("delete", "service", "served")


def has_requests(test: Installation, pod: str) -> bool:
    return "GET /steady" in test.apps.kubectl("logs", pod, "--container=server", "--since=3s")


def add_to_service(test: Installation, *pods: str) -> None:
    test.apps.kubectl("label", "pods", *pods, "app=served")
    wait_for("a request at every pod", lambda: all(has_requests(test, pod) for pod in pods))


def remove_from_service(test: Installation, *pods: str) -> None:
    test.apps.kubectl("label", "pods", *pods, "app-")
    wait_for("the requests to end", lambda: not any(has_requests(test, pod) for pod in pods))


def deletion(test: Installation) -> None:
    """A client of a Service loses no request while a pod of each example is deleted"""
    remaining = test.create_pod("remaining", test.nodes[0])
    deleted = [test.create_pod(f"deleted-{name}", test.nodes[1], test.example(name)) for name in POD_EXAMPLES]
    with steady_client(test, remaining, *deleted):
        for pod in deleted:
            test.apps.kubectl("delete", "pod", pod)


def supervisor(test: Installation) -> None:
    """As process 1, attach --run reaps orphans and stays small"""
    pod = test.create_pod("supervised", test.nodes[0])
    test.expect_serving(test.version, pod)
    orphans = test.apps.exec(pod, "sh", "-c", "for i in 1 2 3; do sleep 600 >/dev/null 2>&1 & echo $!; done").split()
    parents = test.apps.exec(pod, "cut", "-d", " ", "-f4", *(f"/proc/{pid}/stat" for pid in orphans))
    expect(set(parents.split()), {"1"}, "the orphans' parents")
    test.apps.exec(pod, "sh", "-c", f"kill {' '.join(orphans)}")
    wait_for("the orphans to be reaped", lambda: set(orphans).isdisjoint(test.apps.exec(pod, "ls", "/proc").split()))

    test.push()
    test.push()
    time.sleep(MEASURED_SECONDS)
    (peak_kib,) = re.findall(r"VmHWM:\s*(\d+)", test.apps.exec(pod, "cat", "/proc/1/status"))
    peak_mib = int(peak_kib) / 1024
    print(f"{peak_mib:.0f} MiB, ", end="")
    expect(peak_mib < MAX_SUPERVISOR_MIB, True, f"a peak below {MAX_SUPERVISOR_MIB} MiB")


def rebuilt(test: Installation) -> None:
    """An image with a copy of /opt/fileswarm needs no init container"""
    spec = test.example("attach")
    container = spec["containers"][0]
    container["image"] = test.options.rebuilt_image
    container["volumeMounts"] = [each for each in container["volumeMounts"] if each["name"] != "program"]
    pod = test.create_pod("rebuilt", test.nodes[0], {**spec, "initContainers": []})
    test.expect_serving(test.version, pod)
    test.push()
    test.expect_serving(test.version, pod)
