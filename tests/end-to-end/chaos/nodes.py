"""The hosts of a run. Each is a network namespace with one server: a tracker, an agent or a database."""

import contextlib
import os
import signal
import subprocess
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from history import History, Outcome
from hosts import Network

# Far longer than any fault, so that only a hang reaches it.
TIMEOUT_SECONDS = 240
FAULT_STATUSES = (1, 5)  # a failure, and no source
# Servers are killed before the optimizing compiler pays off. Commands get no options, which would keep them cold.
SERVER_OPTIONS = "FILESWARM_JAVA_OPTS=-XX:TieredStopAtLevel=1 -XX:-AOTReplayTraining"


class Failure(Exception):
    """The run cannot go on."""


def await_true(what: str, condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while not condition():
        if time.monotonic() > deadline:
            raise Failure(f"not within {TIMEOUT_SECONDS} s: {what}")
        time.sleep(0.3)


@dataclass(frozen=True)
class Lab:
    """What all nodes share."""

    network: Network
    folder: Path
    launcher: Path
    history: History


class Node:
    def __init__(self, lab: Lab, host: int, name: str) -> None:
        self.lab, self.name = lab, name
        self.namespace: str = lab.network.name(host)
        self.address: str = lab.network.address(host)
        self.folder = lab.folder / name
        self.log = self.folder / "server.log"
        self.server: subprocess.Popen[bytes] | None = None
        self._log_start = 0
        self.folder.mkdir()

    def server_command(self) -> list[str]:
        raise NotImplementedError

    def start(self) -> None:
        """Starts the server unless it is running, as a service manager would."""
        if self.server:
            status = self.server.poll()
            if status is None:
                return
            is_expected = status == -signal.SIGKILL or self.has_refused_to_start()
            self.lab.history.require(is_expected, f"{self.name} ended by itself, with status {status}")
        with self.log.open("a") as log:
            self._log_start = log.tell()
            command = self.inside(SERVER_OPTIONS, *self.server_command())
            self.server = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def has_logged(self, text: str) -> bool:
        """Whether the server has printed the text since its last start."""
        return text.encode() in self.log.read_bytes()[self._log_start :]

    def has_refused_to_start(self) -> bool:
        """Whether the server has ended for a good reason."""
        return False

    def inside(self, *command: str) -> list[str]:
        # The caller's settings could name a real cluster.
        variables = {name: os.environ[name] for name in ("PATH", "HOME", "JAVA_HOME") if name in os.environ}
        variables |= {
            "LC_ALL": "C.UTF-8",
            "FILESWARM_HOME": str(self.folder / "home"),
            "FILESWARM_NO_BUILD": "1",
            "FILESWARM_NO_TRAIN": "1",
        }
        environment = [f"{name}={value}" for name, value in variables.items()]
        return ["nsenter", f"--net=/run/netns/{self.namespace}", "env", "-i", *environment, *command]

    def signal_all(self, number: signal.Signals) -> None:
        """Signals the server, and the commands, hooks and background agents beside it."""
        for pid in subprocess.check_output(["ip", "netns", "pids", self.namespace]).split():
            with contextlib.suppress(ProcessLookupError):
                os.kill(int(pid), number)

    def kill_server(self) -> None:
        if self.server:
            self.server.kill()
            self.server.wait()

    def kill_all(self) -> None:
        self.signal_all(signal.SIGSTOP)  # so that no process sees another one die
        self.signal_all(signal.SIGKILL)
        self.kill_server()


class Tracker(Node):
    def __init__(self, lab: Lab, host: int, name: str, mongodb_uri: str | None) -> None:
        super().__init__(lab, host, name)
        self._store = ["--mongodb", mongodb_uri] if mongodb_uri else []

    def server_command(self) -> list[str]:
        return [str(self.lab.launcher), "tracker", "--bind", self.address, *self._store]

    def join_link(self) -> str:
        await_true(f"{self.name} listens", lambda: self.has_logged("tracker listening on"))
        return self.log.read_text().partition("  join link ")[2].split()[0]


class Machine(Node):
    def server_command(self) -> list[str]:
        return [str(self.lab.launcher), "peer", self.name]

    def has_refused_to_start(self) -> bool:
        # A command starts an agent in the background if it finds none.
        return self.has_logged("another agent or download is using")

    def join(self, links: list[str]) -> None:
        for link in links:
            self.must("join", link)
        self.start()
        await_true(f"{self.name} is online", lambda: self.has_logged("is online at"))

    def run(self, *arguments: str) -> Outcome:
        history = self.lab.history
        title = f"{self.name}: {' '.join(arguments)}"
        history.record(title)
        start = history.now()
        try:
            done = subprocess.run(
                self.inside(str(self.lab.launcher), *arguments, "--json"),
                cwd=self.folder,
                stdin=subprocess.DEVNULL,
                capture_output=True,
                text=True,
                timeout=TIMEOUT_SECONDS,
                check=False,
            )
        except subprocess.TimeoutExpired as hang:
            raise Failure(f"{title} hangs, after: {(hang.stdout or b'')[-1000:]!r}") from None
        outcome = Outcome(done.returncode, f"{done.stdout}\n{done.stderr}", start, history.now())
        history.record(f"{self.name}: {arguments[0]} -> {outcome}")
        with (self.folder / "commands.log").open("a") as log:
            log.write(f"--- {start:.2f} {title}\n{outcome.output}")
        if outcome.status > 0:
            is_explained = any(error["code"] not in ("internal", "agent-failed") for error in outcome.lines("error"))
            history.require(is_explained, f"{title} failed without a clear error: {done.stderr}")
            history.require(outcome.status in FAULT_STATUSES, f"{title} blames its user for a fault: {outcome}")
        return outcome

    def must(self, *arguments: str) -> Outcome:
        outcome = self.run(*arguments)
        if outcome.status != 0:
            raise Failure(f"{self.name}: {' '.join(arguments)} failed without a fault: {outcome}")
        return outcome
