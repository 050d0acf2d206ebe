"""Runs a built checkout of Fileswarm on loopback, for the scripts in this folder."""

import os
import re
import shlex
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

TIMEOUT_SECONDS = 150


def wait_until(what: str, condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while not condition():
        if time.monotonic() > deadline:
            sys.exit(f"timed out waiting for {what}")
        time.sleep(0.2)


class Release:
    """The launcher of one checkout. The tracker's data, the logs and each peer's folder are below `work`."""

    def __init__(self, checkout: Path, work: Path) -> None:
        self.launcher = checkout.resolve() / "fileswarm"
        self.work = work
        if not self.launcher.is_file():
            sys.exit(f"{checkout} is not a checkout of Fileswarm: it has no launcher")
        self.has_artifacts = "/api/v1/artifacts" in (checkout / "openapi/tracker.yaml").read_text()
        inherited = {name: value for name, value in os.environ.items() if not name.startswith("FILESWARM_")}
        java = {name: value for name, value in os.environ.items() if name.startswith("FILESWARM_JAVA_")}
        self.environment = inherited | java | {"FILESWARM_NO_BUILD": "1", "FILESWARM_NO_TRAIN": "1"}

    def folder(self, peer: str) -> Path:
        """The working folder of the peer's commands."""
        folder = self.work / "peers" / peer
        folder.mkdir(parents=True, exist_ok=True)
        return folder

    def home(self, peer: str) -> Path:
        return self.folder(peer) / "home"

    def attempt(self, peer: str, *arguments: str, umask: int = 0o022) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [str(self.launcher), "--home", str(self.home(peer)), *arguments],
            cwd=self.folder(peer),
            env=self.environment,
            umask=umask,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            timeout=TIMEOUT_SECONDS,
            check=False,
        )

    def run(self, peer: str, *arguments: str, status: int = 0, umask: int = 0o022) -> str:
        """Runs a command that must end with this status, and returns its stdout."""
        result = self.attempt(peer, *arguments, umask=umask)
        if result.returncode != status:
            command = shlex.join(result.args)
            sys.exit(f"{command} ended with status {result.returncode}:\n{result.stdout}{result.stderr}")
        return result.stdout

    @contextmanager
    def process(self, ready: str, *arguments: str) -> Iterator[str]:
        """Runs a command until the block ends. Yields the text in its output that matches the pattern `ready`."""
        log = self.work / f"{time.monotonic_ns()}.log"
        with log.open("w") as output:
            command = [str(self.launcher), *arguments]
            process = subprocess.Popen(command, env=self.environment, stdout=output, stderr=output)
        try:
            wait_until(f"{ready!r} in {log}", lambda: process.poll() is not None or re.search(ready, log.read_text()))
            if process.returncode is not None:
                sys.exit(f"{shlex.join(command)} ended with status {process.returncode}:\n{log.read_text()}")
            yield re.findall(ready, log.read_text())[0]
        finally:
            process.terminate()
            process.wait()

    @contextmanager
    def tracker(self, port: int = 0) -> Iterator[str]:
        """Yields the tracker's URL."""
        options = ["--port", str(port), "--management-port", "0", "--data", str(self.work / "tracker")]
        with self.process(r"tracker listening on (http\S+)", "tracker", *options) as url:
            yield url

    @contextmanager
    def agent(self, peer: str) -> Iterator[None]:
        with self.process("is online", "--home", str(self.home(peer)), "peer", peer, "--bind", "127.0.0.1"):
            yield
