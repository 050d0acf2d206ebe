"""What the benchmarks for folders share: a tracker with running agents, and rsync and libtorrent beside them."""

import contextlib
import json
import os
import shutil
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from hosts import HERE, Agents, Network, fail, random_file

PUBLISHER = 1
RECEIVER = 2

# The options that let a real tree pass the review.
ALLOW_ALL = ("--allow", ".")


class UnshapedNetwork(Network):
    """Hosts whose links are as fast as the machine."""

    @staticmethod
    def shape(namespace: str, device: str, mbit: int) -> None:
        """Leaves the link as it is."""


def timed(*commands: list[str]) -> float:
    """Runs commands one after the other, and returns the seconds that they took."""
    start = time.monotonic()
    for command in commands:
        subprocess.run(command, check=True, stdout=subprocess.DEVNULL)
    return time.monotonic() - start


def result_of(command: list[str], **variables: str) -> dict[str, Any]:
    """Runs a command of Fileswarm with further environment variables, and returns its result line."""
    done = subprocess.run([*command, "--json"], env=os.environ | variables, capture_output=True, text=True, check=False)
    if done.returncode:
        fail(done.stderr)
    return dict(json.loads(done.stdout.splitlines()[-1]))


def at_once(work: Callable[[int], float], hosts: range) -> float:
    """Runs work for all hosts at the same time, and returns the seconds until the last has ended."""
    start = time.monotonic()
    with ThreadPoolExecutor(len(hosts)) as pool:
        list(pool.map(work, hosts))
    return time.monotonic() - start


def require_same(source: Path, copy: Path) -> None:
    diff = ["diff", "-rq", "--no-dereference", "--exclude=.fileswarm-sync*"]
    if subprocess.run([*diff, source, copy], check=False).returncode:
        fail(f"{copy} differs from {source}")


def small_tree(tree: Path, files: int) -> Path:
    """Writes files of up to 6 kB of text, 30 to a folder."""
    for number in range(files):
        parent = tree / f"{number // 1200}" / f"{number // 30}"
        parent.mkdir(parents=True, exist_ok=True)
        (parent / f"file-{number}.txt").write_text(os.urandom(100 + number * 997 % 2900).hex())
    return tree


def real_tree(tree: Path, original: Path) -> Path:
    """Copies a folder without the paths that Fileswarm would not take, so that all tools copy the same files."""

    def left_out(_: str, names: list[str]) -> set[str]:
        one_of_each_spelling = {name.casefold(): name for name in sorted(names)}.values()
        return set(names) - set(one_of_each_spelling) | {"__pycache__"}

    shutil.copytree(original, tree, symlinks=True, ignore=left_out)
    for link in [path for path in tree.rglob("*") if path.is_symlink()]:
        if link.readlink().is_absolute() or not Path(os.path.realpath(link)).is_relative_to(tree.resolve()):
            link.unlink()
    return tree


def busy_ticks() -> tuple[int, int]:
    """The processors' busy and total ticks since boot."""
    ticks = [int(count) for count in Path("/proc/stat").read_text().split()[1:9]]
    return sum(ticks) - ticks[3] - ticks[4], sum(ticks)


def report(what: str, value: str) -> None:
    print(f"  {what:<50}{value}", flush=True)


class Cluster:
    """A tracker, and an agent on each other host."""

    def __init__(self, network: Network, work: Path) -> None:
        self.network = network
        self.work = work
        self.receivers = range(RECEIVER, network.hosts)
        self.agents = Agents(network, str(work))

    def run(self, host: int, *words: str | Path) -> tuple[float, dict[str, Any]]:
        """Runs a command, and returns its seconds and its result line."""
        start = time.monotonic()
        result = result_of(self.agents.on(host, *words))
        return time.monotonic() - start, result

    def stop(self, host: int) -> None:
        self.run(host, "stop")
        self.agents.processes.pop(host).wait()

    def on(self, host: int, *words: str | Path) -> list[str]:
        return ["ip", "netns", "exec", self.network.name(host), *map(str, words)]

    def into(self, host: int) -> Path:
        folder = self.work / f"into-{host}"
        folder.mkdir(exist_ok=True)
        return folder

    def rsync_copy(self, host: int, tree: Path) -> Path:
        return self.into(host) / f"{tree.name}.rsync"

    def get(self, host: int, name: str) -> float:
        return self.run(host, "get", name, "--into", self.into(host))[0]

    def discard(self, host: int, source: Path) -> None:
        """Checks a received copy, and removes it so that the next run has to fetch it again."""
        copy = self.into(host) / source.name
        if not copy.exists():
            copy = self.rsync_copy(host, source)
        require_same(source, copy)
        subprocess.run(self.agents.on(host, "withdraw", copy), capture_output=True, check=False)  # only trees are found
        subprocess.run(["rm", "-r", copy], check=True)
        os.sync()

    def io(self, host: int) -> dict[str, int]:
        """An agent's I/O counters. "rchar" counts files and sockets, whether or not the page cache had the bytes."""
        lines = Path(f"/proc/{self.agents.processes[host].pid}/io").read_text().splitlines()
        return {name: int(count) for name, count in (line.split(": ") for line in lines)}

    def processor_seconds(self, *hosts: int) -> float:
        """Of these hosts' agents together, or of all."""
        pids = (self.agents.processes[host].pid for host in hosts or range(1, self.network.hosts))
        stats = (Path(f"/proc/{pid}/stat").read_text().rpartition(") ")[2].split() for pid in pids)
        return sum(int(stat[11]) + int(stat[12]) for stat in stats) / os.sysconf("SC_CLK_TCK")

    def peak_mib(self, host: int) -> int:
        status = Path(f"/proc/{self.agents.processes[host].pid}/status").read_text()
        return int(status.partition("VmHWM:")[2].split()[0]) // 1024

    @contextlib.contextmanager
    def rsync_daemon(self, tree: Path, *options: str) -> Iterator[Callable[[int], float]]:
        """Serves the tree from the publisher's host, and yields a function that copies it to a host."""
        config = self.work / "rsyncd.conf"
        config.write_text(f"uid = 0\nuse chroot = no\nreverse lookup = no\n[tree]\npath = {tree}\n")
        daemon = subprocess.Popen(
            self.on(PUBLISHER, "rsync", "--daemon", "--no-detach", f"--config={config}"), stdin=subprocess.DEVNULL
        )
        url = f"rsync://{self.network.address(PUBLISHER)}/tree/"
        try:
            while subprocess.run(self.on(RECEIVER, "rsync", url), capture_output=True, check=False).returncode:
                if daemon.poll() is not None:
                    fail("the rsync daemon has ended")
            yield lambda host: timed(self.on(host, "rsync", *options, url, self.rsync_copy(host, tree)), ["sync"])
        finally:
            daemon.terminate()
            daemon.wait()

    def libtorrent(self, tree: Path, receivers: range) -> float:
        """Seconds from asking all receivers until the last has verified the tree. Making the torrent is not timed."""

        def start(host: int) -> subprocess.Popen[str]:
            folder, role = (tree.parent, "seed") if host == PUBLISHER else (self.into(host), "fetch")
            script = Path(HERE, "libtorrent_peer.py")
            command = self.on(host, "/usr/bin/python3", script, self.network.address(host), folder, role, tree)
            return subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)

        def ask(host: int, line: str | None) -> str:
            peer = peers[host]
            assert peer.stdin and peer.stdout
            if line:
                print(line, file=peer.stdin, flush=True)
            return peer.stdout.readline()

        peers = {host: start(host) for host in (PUBLISHER, *receivers)}
        try:
            if any(ask(host, None).strip() != "ready" for host in peers):
                fail("libtorrent does not start")
            request = json.dumps({"file": str(tree), "peers": [self.network.address(host) for host in peers]})
            start_time = time.monotonic()
            with ThreadPoolExecutor(len(receivers)) as pool:
                answers = list(pool.map(lambda host: json.loads(ask(host, request)), receivers))
            return float(max(answer["verified"] for answer in answers)) - start_time
        finally:
            for peer in peers.values():
                peer.communicate()


@contextlib.contextmanager
def cluster(
    network: Network,
    folder: str,
    up_mbit: int = 0,
    down_mbit: int = 0,
    *,
    warm: bool = True,
    launchers: dict[int, Path] | None = None,
) -> Iterator[Cluster]:
    """Starts agents. Warm ones have each fetched one file, as agents that stay have. `launchers` are other builds."""
    with tempfile.TemporaryDirectory(dir=folder, prefix="fileswarm-folder.") as work:
        started = Cluster(network, Path(work))
        started.agents.launchers.update(launchers or {})
        try:
            network.build(up_mbit, down_mbit)
            file = Path(work, "warm.bin")
            random_file(file, (16 if up_mbit else 64) if warm else 0)
            started.agents.start([file])
            if warm:
                at_once(lambda host: started.get(host, file.name), started.receivers)
            yield started
        finally:
            started.agents.close()
            network.close()
