"""A synced folder during the faults: three machines append to its files, and a fourth takes turns by hand."""

import contextlib
import itertools
import re
import subprocess
import time
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from random import Random

from cluster import Cluster
from nodes import Machine

REFERENCE = "anna/team"
SHARED_FILES = ("a.txt", "b.txt", "notes/c.txt", "notes/d.txt")
SMALL_DISK = "size=16m"


class Team:
    """Each write appends a line of its own, and nobody deletes one, so all of them must survive."""

    def __init__(self, cluster: Cluster, successes: Counter[str]) -> None:
        self._history = cluster.history
        self._successes = successes
        self._members = [*cluster.publishers, cluster.subscribers[0]]
        self._by_hand = cluster.by_hand
        self._small_disk = self._folder_on(self._members[-1]).parent
        self._numbers = itertools.count()
        self._written: set[str] = set()
        self._written_by_hand: set[str] = set()

    @staticmethod
    def _folder_on(machine: Machine) -> Path:
        return machine.folder / "synced" / "team"

    def start(self) -> None:
        owner, *others = self._members
        self._small_disk.mkdir()
        subprocess.run(["mount", "-t", "tmpfs", "-o", SMALL_DISK, "tmpfs", self._small_disk], check=True)
        self._append(owner, SHARED_FILES[0], self._written)
        writers = ",".join(machine.name for machine in (*others, self._by_hand))
        owner.must("sync", "synced/team", "--with", writers)
        for machine in others:
            machine.must("sync", "synced/team", REFERENCE)
        self._by_hand.must("get", REFERENCE, "--into", "synced")

    def close(self) -> None:
        if self._small_disk.is_mount():
            subprocess.run(["umount", "--lazy", self._small_disk], check=True)

    def _append(self, machine: Machine, name: str, written: set[str]) -> None:
        line = f"<{next(self._numbers)}>"
        file = self._folder_on(machine) / name
        try:
            file.parent.mkdir(parents=True, exist_ok=True)
            with file.open("a") as out:
                print(line, file=out)
        except OSError:
            return  # the disk is full, and the user has been told
        written.add(line)
        self._history.record(f"{machine.name} appends {line} to {name}")

    def save_synced(self, random: Random) -> None:
        self._append(random.choice(self._members), random.choice(SHARED_FILES), self._written)

    def fill_disk(self, random: Random) -> None:
        ballast = self._small_disk / "ballast"
        self._history.record(f"FAULT full disk {self._members[-1].name}")
        with contextlib.suppress(OSError), ballast.open("wb", buffering=0) as out:
            while True:
                out.write(bytes(1 << 16))
        time.sleep(random.uniform(1, 5))
        ballast.unlink(missing_ok=True)
        self._history.record(f"HEAL full disk {self._members[-1].name}")

    def take_turn(self, _: Random) -> None:
        machine = self._by_hand
        update = ("get", REFERENCE, "--into", "synced", "--keep-both", "--give-up-after", "5")
        if machine.run(*update).status:
            return
        self._append(machine, "by-hand.txt", self._written_by_hand)
        if machine.run("push", "synced/team", REFERENCE, "--if-current").status == 0:
            self._successes["turns by hand"] += 1

    def _read(self, machine: Machine) -> dict[Path, str]:
        root, files = self._folder_on(machine), {}
        for file in root.rglob("*"):
            with contextlib.suppress(FileNotFoundError, IsADirectoryError):
                files[file.relative_to(root)] = file.read_text()
        return files

    def unsettled(self) -> Iterator[str]:
        """Yields nothing once all members are current with equal folders, and then checks the writes."""
        versions = set()
        for machine in self._members:
            watches = [watch for line in machine.run("status").lines("result") for watch in line.get("watches", [])]
            sync = next((watch for watch in watches if watch["artifact"] == REFERENCE), {"state": "missing"})
            if sync["state"] != "current":
                yield f"the sync on {machine.name} is {sync['state']}: {sync.get('problem')}"
            versions.add(sync.get("version"))
        first, *others = map(self._read, self._members)
        if len(versions) > 1 or any(files != first for files in others):
            yield f"the synced folders differ, at the versions {versions}"
            return
        found = lines_in(first)
        # A turn that has lost its race stays on its machine.
        also_by_hand = found | lines_in(self._read(self._by_hand))
        lost = (self._written - found) | (self._written_by_hand - also_by_hand)
        self._history.require(not lost, f"the synced folder has lost {sorted(lost)}")
        self._successes["synced writes"] = len(self._written)


def lines_in(files: dict[Path, str]) -> set[str]:
    return set(re.findall(r"<\d+>", "".join(files.values())))
