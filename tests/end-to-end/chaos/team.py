"""A synced folder during the faults: three machines change its files, and a fourth takes turns by hand."""

import contextlib
import itertools
import re
import shutil
import subprocess
import threading
import time
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from random import Random

from cluster import Cluster
from nodes import Machine

REFERENCE = "anna/team"
SHARED_FILES = ("a.txt", "b.txt", "notes/c.txt", "notes/d.txt")
RESTING_FILES = ("keep.txt", "by-hand.txt")
SMALL_DISK = "size=16m"


class Team:
    """Each write appends a line of its own. It must survive, unless a user who had it has deleted it."""

    def __init__(self, cluster: Cluster, successes: Counter[str]) -> None:
        self._history = cluster.history
        self._successes = successes
        self._members = [*cluster.publishers, cluster.subscribers[0]]
        self._by_hand = cluster.by_hand
        self._small_disk = self._folder_on(self._members[-1]).parent
        self._numbers = itertools.count()
        self._user = threading.Lock()
        self._written: set[str] = set()
        self._written_by_hand: set[str] = set()
        self._former_folders: list[Path] = []

    @staticmethod
    def _folder_on(machine: Machine) -> Path:
        return machine.folder / "synced" / "team"

    def start(self) -> None:
        owner, *others = self._members
        self._small_disk.mkdir()
        subprocess.run(["mount", "-t", "tmpfs", "-o", SMALL_DISK, "tmpfs", self._small_disk], check=True)
        self._append(owner, RESTING_FILES[0], self._written)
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
        with self._user:
            self._append(random.choice(self._members), random.choice(SHARED_FILES), self._written)

    def rearrange(self, random: Random) -> None:
        machine = random.choice(self._members)
        action = random.choice((self._move, self._move, self._delete, self._make_folder, self._restore))
        # The sync may take a path away at any moment, and the disk may be full.
        with self._user, contextlib.suppress(OSError, IndexError):
            root = self._folder_on(machine)
            paths = sorted(path for path in self._visible(root) if path.name not in RESTING_FILES)
            path = random.choice(paths)
            self._history.record(f"{machine.name}: {action.__name__.lstrip('_')} {path.relative_to(root)}")
            action(root, path)
            self._successes["rearrangements"] += 1

    @staticmethod
    def _visible(root: Path) -> Iterator[Path]:
        """Leaves out the hidden folders, in which files come and go."""
        return (path for path in root.rglob("*") if "/." not in str(path).removeprefix(str(root)))

    def _move(self, root: Path, path: Path) -> None:
        path.rename(root / f"moved-{next(self._numbers)}")

    def _delete(self, root: Path, path: Path) -> None:
        """One rename takes exactly what this user has had."""
        trash = path.rename(root.with_name(f"trash-{next(self._numbers)}"))
        for file in (trash, *trash.rglob("*")):
            if file.is_file():
                self._written -= lines_in({file: file.read_text()})

    def _make_folder(self, root: Path, path: Path) -> None:
        aside = path.rename(root / f"aside-{next(self._numbers)}")
        path.mkdir()
        aside.rename(path / "inner")

    def _restore(self, root: Path, skipped: Path) -> None:
        """Replaces the folder by a backup that lacks a path. Other machines may not have the lines of that path yet."""
        backup = root.with_name(f"backup-{next(self._numbers)}")
        shutil.copytree(root, backup, ignore=shutil.ignore_patterns(skipped.name, ".*.part", "*.incoming"))
        kept = lines_in({file: file.read_text() for file in self._visible(backup) if file.is_file()})
        former = root.rename(root.with_name(f"former-{next(self._numbers)}"))
        self._former_folders.append(former)
        backup.rename(root)
        self._written -= lines_in({file: file.read_text() for file in former.rglob("*") if file.is_file()}) - kept

    def is_out_of_reach(self, path: Path) -> bool:
        """A user who moves the folder away during an update takes its temporary files where no agent finds them."""
        return any(path.is_relative_to(former) for former in self._former_folders)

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
        """Leaves out the marker, whose generation is each machine's own."""
        root, files = self._folder_on(machine), {}
        for file in set(root.rglob("*")) - set(root.glob(".fileswarm-sync/*")):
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
