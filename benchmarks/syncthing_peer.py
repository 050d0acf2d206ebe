"""Syncthing 2 as a peer: static addresses, nothing that leaves the hosts, and by default no watcher."""

import contextlib
import http.client
import json
import os
import shutil
import subprocess
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any
from xml.sax.saxutils import quoteattr

from clusters import PUBLISHER, Cluster
from hosts import fail

TIMEOUT_SECONDS = 600
API_PORT, API_KEY = 8384, "benchmark"

# A folder's attributes, and its pull delay in seconds.
FolderSettings = tuple[str, int]
ON_REQUEST = ('rescanIntervalS="0" fsWatcherEnabled="false"', 0)
QUICKEST = ('rescanIntervalS="3600" fsWatcherEnabled="true" fsWatcherDelayS="0.01"', 0)
OPTIONS = {
    "listenAddress": "tcp://:22000",
    "globalAnnounceEnabled": "false",
    "localAnnounceEnabled": "false",
    "relaysEnabled": "false",
    "natEnabled": "false",
    "crashReportingEnabled": "false",
    "urAccepted": "-1",
    "autoUpgradeIntervalH": "0",
    "reconnectionIntervalS": "5",
    "setLowPriority": "false",
}


def watching(delay_seconds: int = 10) -> FolderSettings:
    """Syncthing's defaults, apart from the watcher's delay if one is given."""
    return f'rescanIntervalS="3600" fsWatcherEnabled="true" fsWatcherDelayS="{delay_seconds}"', 1


def wait_until(condition: Callable[[], bool], pause_seconds: float) -> None:
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while not condition():
        if time.monotonic() > deadline:
            fail("Syncthing has not finished in time")
        time.sleep(pause_seconds)


class Syncthing:
    """One folder, which the publisher sends and all receivers share with each other."""

    def __init__(self, hosts: Cluster, source: Path, settings: FolderSettings) -> None:
        self.attributes, self.pull_delay = settings
        self.hosts = hosts
        self.source = source
        self.members = [PUBLISHER, *hosts.receivers]
        self.ids = {host: self.generate(host) for host in self.members}

    def home(self, host: int) -> Path:
        return self.hosts.work / f"syncthing-{self.source.name}-{host}"

    def copy(self, host: int) -> Path:
        return self.home(host) / "folder"

    def generate(self, host: int) -> str:
        self.copy(host).mkdir(parents=True)
        home = f"--home={self.home(host)}"
        subprocess.run(["syncthing", "generate", "--no-port-probing", home], check=True, capture_output=True)
        return subprocess.check_output(["syncthing", "device-id", home], text=True).strip()

    def config(self, host: int) -> str:
        shared_with = "".join(f'<device id="{device}"/>' for device in self.ids.values())
        devices = "".join(
            f'<device id="{device}"><address>tcp://{self.hosts.network.address(other)}:22000</address></device>'
            for other, device in self.ids.items()
        )
        options = "".join(f"<{name}>{value}</{name}>" for name, value in OPTIONS.items())
        return f"""<configuration version="51">
            <folder id="f" path={quoteattr(str(self.copy(host)))} {self.attributes}>
                {shared_with}<pullerDelayS>{self.pull_delay}</pullerDelayS><markerName>.</markerName>
            </folder>{devices}
            <gui enabled="true"><address>127.0.0.1:{API_PORT}</address><apikey>{API_KEY}</apikey></gui>
            <options>{options}</options></configuration>"""

    def start(self, host: int) -> subprocess.Popen[bytes]:
        (self.home(host) / "config.xml").write_text(self.config(host))
        words = ("syncthing", "serve", "--no-browser", "--no-restart", "--no-upgrade", f"--home={self.home(host)}")
        return subprocess.Popen(self.hosts.on(host, *words), stdout=subprocess.DEVNULL)

    def call(self, host: int, method: str, path: str) -> dict[str, Any]:
        def on_host() -> dict[str, Any]:
            self.hosts.network.enter(host)
            with contextlib.closing(http.client.HTTPConnection("127.0.0.1", API_PORT)) as connection:
                connection.request(method, f"/rest/{path}", headers={"X-API-Key": API_KEY})
                return dict(json.loads(connection.getresponse().read() or "{}"))

        with ThreadPoolExecutor(1) as thread:
            return thread.submit(on_host).result()

    def is_connected(self, host: int) -> bool:
        try:
            others = self.call(host, "GET", "system/connections")["connections"].values()
        except ConnectionError:
            return False
        return len([other for other in others if other["connected"]]) == len(self.members) - 1

    def is_settled(self) -> bool:
        """An instance is also idle before the others' indexes arrive. A save at that time can lose against them."""
        statuses = {self.ids[host]: self.call(host, "GET", "db/status?folder=f") for host in self.members}
        sequences = {device: status["sequence"] for device, status in statuses.items()}
        return all(
            status["state"] == "idle"
            and status["localFiles"]
            and not status["needTotalItems"]
            and (status["remoteSequence"] or {}) | {device: status["sequence"]} == sequences
            for device, status in statuses.items()
        )

    def send(self, files: list[Path]) -> float:
        """Seconds from the request for a scan until every receiver has these files of the source's top folder."""
        awaited = []
        for file in files:
            modified = Path(shutil.copy(file, self.copy(PUBLISHER))).stat().st_mtime_ns
            awaited += [(self.copy(host) / file.name, modified) for host in self.hosts.receivers]

        def has_arrived() -> bool:
            with contextlib.suppress(FileNotFoundError):
                while awaited and awaited[-1][0].stat().st_mtime_ns == awaited[-1][1]:
                    awaited.pop()
            return not awaited

        os.sync()
        start = time.monotonic()
        self.call(PUBLISHER, "POST", "db/scan?folder=f")
        wait_until(has_arrived, pause_seconds=0.002)
        return time.monotonic() - start


@contextlib.contextmanager
def syncthing(
    hosts: Cluster, source: Path, settings: FolderSettings = ON_REQUEST, *, filled: bool = False
) -> Iterator[Syncthing]:
    """Yields connected instances with an empty folder, or each with a copy of the source."""
    peer = Syncthing(hosts, source, settings)
    with contextlib.ExitStack() as running:
        for host in peer.members:
            if filled:
                subprocess.run(["cp", "-a", f"{source}/.", peer.copy(host)], check=True)
            running.callback(running.enter_context(peer.start(host)).terminate)
        wait_until(lambda: all(map(peer.is_connected, peer.members)), pause_seconds=0.5)
        yield peer
