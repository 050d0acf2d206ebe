"""Runs a built checkout of Fileswarm on loopback, for the scripts in this folder."""

import copy
import os
import re
import shlex
import signal
import subprocess
import sys
import time
import urllib.request
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from http.client import HTTPResponse
from pathlib import Path

TIMEOUT_SECONDS = 150

# These processes spend most of their time starting. Agents keep the optimizing compiler, which their ciphers need.
JAVA_OPTIONS = "-XX:MetaspaceSize=256m -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote"
TRACKER_OPTIONS = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmn128m"


def wait_until(what: str, condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while not condition():
        if time.monotonic() > deadline:
            sys.exit(f"timed out waiting for {what}")
        time.sleep(0.05)


def send(request: urllib.request.Request) -> HTTPResponse:
    """Sends a request to a loopback URL, whatever proxy the environment names."""
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    response: HTTPResponse = opener.open(request, timeout=TIMEOUT_SECONDS)
    return response


def fetch(url: str, token: str | None = None) -> bytes:
    request = urllib.request.Request(url, headers={"Authorization": f"Bearer {token}"} if token else {})
    with send(request) as response:
        return response.read()


class Release:
    """The launcher of one checkout. The tracker's data, the logs and each peer's folder are below `work`."""

    def __init__(self, checkout: Path, work: Path) -> None:
        self.launcher = checkout.resolve() / "fileswarm"
        self.work = work
        if not self.launcher.is_file():
            sys.exit(f"{checkout} is not a checkout of Fileswarm: it has no launcher")
        inherited = {name: value for name, value in os.environ.items() if not name.startswith("FILESWARM_")}
        java = {name: value for name, value in os.environ.items() if name.startswith("FILESWARM_JAVA_")}
        self.environment = inherited | java | {"FILESWARM_NO_BUILD": "1", "FILESWARM_NO_TRAIN": "1", "no_proxy": "*"}

    def with_variables(self, **variables: str) -> Release:
        other = copy.copy(self)
        other.environment = self.environment | variables
        return other

    def _environment(self, java_options: str) -> dict[str, str]:
        options = f"{JAVA_OPTIONS} {java_options} {self.environment.get('FILESWARM_JAVA_OPTS', '')}"
        return self.environment | {"FILESWARM_JAVA_OPTS": options}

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
            env=self._environment(""),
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

    def join(self, peer: str, link: str, *options: str) -> None:
        """Joins, and keeps every agent of the home on loopback."""
        self.run(peer, "join", link, "--name", peer, *options)
        with (self.home(peer) / "config.toml").open("a") as settings:
            settings.write('bind = "127.0.0.1"\n')

    @contextmanager
    def process(self, ready: str, *arguments: str, end: signal.Signals = signal.SIGTERM) -> Iterator[str]:
        """Runs a command until the block ends. Yields the text in its output that matches the pattern `ready`."""
        log = self.work / f"{time.monotonic_ns()}.log"
        with log.open("w") as output:
            command = [str(self.launcher), *arguments]
            environment = self._environment(TRACKER_OPTIONS if arguments[0] in ("tracker", "store") else "")
            process = subprocess.Popen(command, env=environment, stdout=output, stderr=output)
        try:
            wait_until(f"{ready!r} in {log}", lambda: process.poll() is not None or re.search(ready, log.read_text()))
            if process.returncode is not None:
                sys.exit(f"{shlex.join(command)} ended with status {process.returncode}:\n{log.read_text()}")
            yield re.findall(ready, log.read_text())[0]
        finally:
            process.send_signal(end)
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

    @contextmanager
    def sidecar(self, subscribed: Path, pod: Path, hook: str) -> Iterator[None]:
        """Runs `attach` under the name of the folder `pod`, with its link at `pod`/current."""
        pod.mkdir(exist_ok=True)
        options = ("--link", str(pod / "current"), "--name", pod.name, "--on-update", hook, "--json")
        with self.process('"type":"attached"', "--home", str(pod / "home"), "attach", str(subscribed), *options):
            yield

    @contextmanager
    def gateway(self, peer: str, *options: str) -> Iterator[str]:
        """Runs the peer's agent with a gateway, and yields the gateway's URL."""
        command = ("--home", str(self.home(peer)), "gateway", "--port", "0", "--json", *options)
        with self.process(r'"url":"([^"]+)"', *command) as url:
            yield url
