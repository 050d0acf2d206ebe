"""kubectl and helm on one context. Remembers what it creates, and collects the logs of the pods that it sees."""

import json
import subprocess
import time
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path
from typing import Any

Json = dict[str, Any]
TIMEOUT_SECONDS = 300


class Failure(Exception):
    pass


def expect(actual: object, expected: object, what: str) -> None:
    if actual != expected:
        raise Failure(f"{what}: expected {expected!r}, but found {actual!r}")


def wait_for[T](what: str, condition: Callable[[], T]) -> T:
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while not (result := condition()):
        if time.monotonic() > deadline:
            raise Failure(f"timed out waiting for {what}")
        time.sleep(2)
    return result


def run(*command: str, stdin: bytes = b"", status: int = 0) -> str:
    result = subprocess.run(command, input=stdin, capture_output=True, timeout=3 * TIMEOUT_SECONDS)
    if result.returncode != status:
        output = (result.stdout + result.stderr).decode(errors="replace")
        raise Failure(f"{' '.join(command)} exited with {result.returncode}:\n{output[-4000:]}")
    return result.stdout.decode()


def manifest(kind: str, name: str, **fields: object) -> Json:
    return {"apiVersion": "v1", "kind": kind, "metadata": {"name": name}, **fields}


def is_ready(pod: Json) -> bool:
    return any(each["type"] == "Ready" and each["status"] == "True" for each in pod["status"].get("conditions", []))


def container_statuses(pod: Json) -> list[Json]:
    return [*pod["status"].get("initContainerStatuses", []), *pod["status"].get("containerStatuses", [])]


class Namespace:
    """A new namespace that enforces a Pod Security level, and that `cleanup` deletes."""

    def __init__(self, context: str, name: str, level: str, logs: Path, cleanup: ExitStack) -> None:
        self.name = name
        self._kubectl = ["kubectl", "--context", context, "--namespace", name]
        self._helm = ["helm", "--kube-context", context, "--namespace", name]
        self._logs = logs
        self._cleanup = cleanup
        self._level = level
        self.kubectl("create", "namespace", name)
        cleanup.callback(self.kubectl, "delete", "namespace", name)
        self._prepare()

    def recreate(self) -> None:
        self.kubectl("delete", "namespace", self.name)
        self.kubectl("create", "namespace", self.name)
        self._prepare()

    def _prepare(self) -> None:
        self.kubectl("label", "namespace", self.name, f"pod-security.kubernetes.io/enforce={self._level}")
        wait_for("the service account", lambda: self.get("serviceaccounts")["items"])

    def kubectl(self, *arguments: str, stdin: bytes = b"", status: int = 0) -> str:
        return run(*self._kubectl, *arguments, stdin=stdin, status=status)

    def helm(self, *arguments: str, stdin: bytes = b"") -> str:
        return run(*self._helm, *arguments, f"--timeout={TIMEOUT_SECONDS}s", stdin=stdin)

    def get(self, *arguments: str) -> Json:
        return dict(json.loads(self.kubectl("get", *arguments, "--output=json")))

    def create(self, resource: Json, *options: str) -> None:
        self.kubectl("create", "--filename=-", *options, stdin=json.dumps(resource).encode())

    def exec(self, pod: str, *command: str, stdin: bytes = b"", status: int = 0) -> str:
        return self.kubectl("exec", f"--stdin={bool(stdin)}", pod, "--", *command, stdin=stdin, status=status).strip()

    def pods(self, selector: str = "") -> dict[str, Json]:
        pods = self.get("pods", f"--selector={selector}")["items"]
        for pod in pods:
            self._follow_logs(pod)
        return {pod["metadata"]["name"]: pod for pod in pods}

    def await_ready(self) -> None:
        wait_for(f"the pods in {self.name}", lambda: all(map(is_ready, self.pods().values())))

    def _follow_logs(self, pod: Json) -> None:
        name, uid = pod["metadata"]["name"], pod["metadata"]["uid"]
        for container in container_statuses(pod):
            log = self._logs / f"{name}.{container['name']}.{uid[:8]}.{container['restartCount']}.log"
            if "containerID" in container and not log.exists():
                with log.open("w") as output:
                    command = [*self._kubectl, "logs", "--follow", name, "--container", container["name"]]
                    follower = subprocess.Popen(command, stdout=output, stderr=subprocess.DEVNULL)
                self._cleanup.callback(follower.terminate)
