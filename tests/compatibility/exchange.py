#!/usr/bin/env python3
"""Checks that released agents work with the current one: exchange.py CURRENT RELEASED...

Each argument is a built checkout. With each checkout's tracker in turn, the script starts one agent of every checkout
on loopback. The current agent then exchanges files with each released one, in both directions. Where the tracker and
the released agent have artifacts, they also exchange trees and roll them out. Where they have readers, they exchange
private artifacts too. An earlier program may neither get nor publish one. Where they have attachable folders, one
subscriber is upgraded and downgraded under sidecars of both releases. The first failure ends the script with status 1
and keeps the homes and logs.
"""

import json
import random
import shutil
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from contextlib import AbstractContextManager, ExitStack
from dataclasses import dataclass
from pathlib import Path

from artifacts import LOGGING_HOOK, write
from release import Release, wait_until

FILE_BYTES = 1_500_000  # several chunks
WEIGHT_BYTES = 9 << 20  # enough for a patch
NO_SOURCE = 5
GIVE_UP = ("--give-up-after", "120")
WAIT = ("--wait", "--timeout", "2m")
# A refusal cancels the other sidecars' hooks, so it waits until those have logged the version.
REFUSING_HOOK = """[ -e refuse-$FILESWARM_VERSION ] || exit 0
for runs in ../*/hook-runs; do until grep -qx $FILESWARM_VERSION "$runs"; do sleep 0.05; done; done
exit 1"""


@dataclass(frozen=True)
class Machine:
    name: str
    release: Release

    @property
    def folder(self) -> Path:
        return self.release.folder(self.name)

    def run(self, *arguments: str, status: int = 0) -> str:
        return self.release.run(self.name, *arguments, status=status)


def contents(root: Path) -> dict[Path, object]:
    """What a tree keeps of each entry."""

    def describe(path: Path) -> object:
        if path.is_symlink():
            return path.readlink()
        return "folder" if path.is_dir() else (path.read_bytes(), path.stat().st_mode & 0o100)

    return {path.relative_to(root): describe(path) for path in root.rglob("*")}


def require(condition: bool, problem: str) -> None:
    if not condition:
        sys.exit(problem)


def send_file(sender: Machine, receiver: Machine) -> None:
    name = f"{sender.name}-to-{receiver.name}.bin"
    data = random.Random(name).randbytes(FILE_BYTES)
    (sender.folder / name).write_bytes(data)
    sender.run("offer", name)
    receiver.run("get", name, *GIVE_UP)
    require((receiver.folder / name).read_bytes() == data, f"{receiver.folder / name} differs from the offer")


def send_tree(publisher: Machine, receiver: Machine) -> None:
    """Downloads and updates a tree, and takes a subscription through a rollout, a halted one and a rollback."""
    name = f"{publisher.name}-to-{receiver.name}"
    reference = f"{publisher.name}/{name}"
    source, copy, current = publisher.folder / name, receiver.folder / name, receiver.folder / f"srv/{name}/current"
    (source / "empty").mkdir(parents=True)
    (source / "weights").write_bytes(random.Random(name).randbytes(FILE_BYTES))
    (source / "link").symlink_to("weights")
    (source / "health").touch(mode=0o755)

    def push(health: str, *options: str, status: int = 0) -> dict[Path, object]:
        (source / "health").write_text(health)
        publisher.run("push", name, name, "--snapshot", *options, status=status)
        return contents(source)

    def expect(folder: Path, version: dict[Path, object], step: str) -> None:
        require(contents(folder) == version, f"{folder} is not the expected version after {step}")

    first = push("good 1")
    receiver.run("get", reference, *GIVE_UP)
    expect(copy, first, "a download")
    # The subscription gets this version from the copy, and the next one from the publisher.
    receiver.run("subscribe", reference, "--into", f"srv/{name}", "--on-update", "grep -q good current/health", *WAIT)
    expect(current, first, "subscribing")

    (source / "added").write_bytes(random.Random(reference).randbytes(FILE_BYTES))
    second = push("good 2", "--canary", "1", *WAIT)
    expect(current, second, "a rollout")

    push("bad", "--canary", "1", *WAIT, status=1)
    result = receiver.run("rollout", "status", reference, "--json").splitlines()[-1]
    phase = json.loads(result)["rollout"]["phase"]
    require(phase == "halted", f"the rollout of {reference} is {phase} after its canary has failed")
    expect(current, second, "a failed hook")
    receiver.run("get", reference, *GIVE_UP)
    expect(copy, second, "an update during a halted rollout")

    publisher.run("rollback", name, *WAIT)
    expect(current, second, "a rollback")


def return_part(current: Machine, earlier: Machine) -> None:
    """The earlier release serves single blocks, and then gets a large file back from a machine that has only a part."""
    name = f"part-{earlier.name}"
    reference, source = f"{earlier.name}/{name}", earlier.folder / name
    files = {file: random.Random(name + file).randbytes(2 << 20 if file in "bc" else 100) for file in "abcd"}
    source.mkdir()
    for file, data in files.items():
        (source / file).write_bytes(data)
    earlier.run("push", name, name)
    current.run("get", reference, "--include", "b", "--include", "d", *GIVE_UP)
    require((current.folder / name / "d").read_bytes() == files["d"], f"the small file of {reference} differs")
    shutil.rmtree(source)
    earlier.run("get", reference, "--include", "b", "-o", "returned", *GIVE_UP)
    require((earlier.folder / "returned/b").read_bytes() == files["b"], f"the large file of {reference} differs")


def send_step(publisher: Machine, receiver: Machine) -> str:
    """The receiver updates to a version that names a patch, and applies the patch if it can. Returns the artifact."""
    name = f"step-{publisher.name}-to-{receiver.name}"
    reference, copy = f"{publisher.name}/{name}", receiver.folder / name
    weights = bytearray(random.Random(reference).randbytes(WEIGHT_BYTES))
    for step in range(2):
        weights[step::100] = bytes(value ^ 1 for value in weights[step::100])
        (publisher.folder / name).write_bytes(weights)
        pushed = json.loads(publisher.run("push", name, "--snapshot", "--json").splitlines()[-1])
        fetched = json.loads(receiver.run("get", reference, *GIVE_UP, "--json").splitlines()[-1])
        require(copy.read_bytes() == weights, f"{copy} differs after step {step}")
    require("patch" in pushed, f"the second version of {name} has no patch")
    if receiver.release.has_successions:  # from 0.5.0
        require(fetched["bytes"] == 0, f"{receiver.name} fetched {fetched['bytes']} bytes of {name} despite the patch")
    return reference


def exchange_steps(current: Machine, earlier: Machine) -> None:
    reference = send_step(current, earlier)
    if earlier.release.has_readers:  # from 0.3.0, the current command can download through that agent
        current.release.run(earlier.name, "get", reference, *GIVE_UP)
    if earlier.release.has_successions:  # from 0.5.0, that agent makes patches
        send_step(earlier, current)


def look_up_beside(current: Machine, earlier: Machine) -> None:
    """The current command looks up the tree of `send_tree` in a home whose earlier agent keeps running."""
    name = f"{current.name}/{current.name}-to-{earlier.name}"
    for command in (("versions", name), ("writers", name), ("ls", name), ("diff", f"{name}:v1", f"{name}:v2")):
        output = current.release.run(earlier.name, *command)
        require(output == earlier.run(*command), f"{command} printed beside an earlier agent: {output}")
    if earlier.release.has_readers:  # from 0.3.0
        require(name in current.release.run(earlier.name, "subscriptions"), f"{name} is not among the subscriptions")
        folder = earlier.folder / "beside"
        folder.mkdir()
        current.release.run(earlier.name, "get", name, "--into", str(folder), *GIVE_UP)
        require(any(folder.glob("*/weights")), f"get beside an earlier agent left nothing in {folder}")


def push_private(owner: Machine, name: str, reader: Machine) -> tuple[str, str]:
    """Pushes a file for one reader, and returns the content ids of its body and its index."""
    (owner.folder / name).write_bytes(random.Random(name).randbytes(FILE_BYTES))
    pushed = json.loads(owner.run("push", name, "--readers", reader.name, "--json").splitlines()[-1])
    body = owner.run("id", name).split()[0]  # the body of a single file has that file's id
    return body, pushed["tree"].removeprefix("tree-")


def send_private(owner: Machine, reader: Machine) -> None:
    """A reader gets a private artifact by its name. A download by content id shows no grant, and gets nothing."""
    name = f"only-for-{reader.name}"
    body, _ = push_private(owner, name, reader)
    reader.run("get", body, "--give-up-after", "3", status=NO_SOURCE)
    reader.run("get", f"{owner.name}/{name}", *GIVE_UP)
    copy = reader.folder / name
    require(copy.read_bytes() == (owner.folder / name).read_bytes(), f"{copy} differs from the private artifact")


def keep_private(owner: Machine, earlier: Machine) -> None:
    """An agent before 0.3.0 gets nothing of a private artifact, although it is a reader and a writer."""
    name = f"hidden-from-{earlier.name}"
    reference = f"{owner.name}/{name}"
    for content in push_private(owner, name, earlier):
        earlier.run("get", content, "--give-up-after", "3", status=NO_SOURCE)
    require(name not in earlier.run("list"), f"{earlier.name} lists {reference}")
    if not earlier.release.has_artifacts:
        return
    owner.run("writers", name, "add", earlier.name)
    (earlier.folder / "public").write_text("would be served to all")
    for command in (("get", reference), ("push", "public", reference)):
        refused = earlier.release.attempt(earlier.name, *command)
        require(refused.returncode != 0 and "upgrade" in refused.stderr, f"{command} said: {refused.stderr}")
    earlier.run("subscribe", reference, "--into", f"srv/{name}")
    require("upgrade" in owner.run("rollout", "status", name), f"the rollout of {name} asks for no upgrade")


def refuse_readers(owner: Machine) -> None:
    """A tracker before 0.3.0 cannot keep an artifact private, so nothing is pushed."""
    (owner.folder / "secret").write_text("secret")
    refusal = owner.release.attempt(owner.name, "push", "secret", "--readers", "@gpu", "--json").stderr
    require("tracker-too-old" in refusal and "secret" not in owner.run("list"), f"--readers gave: {refusal}")


class Node:
    """A subscriber whose agent changes its release, while its home, its folder and its sidecars stay."""

    def __init__(self, name: str, publisher: Machine) -> None:
        self.name, self.publisher = name, publisher
        self.reference = f"{publisher.name}/{name}"
        self.subscribed = publisher.release.folder(name) / "srv"
        self.hook_runs: dict[Path, list[str]] = {self.subscribed: []}  # expected, by the hook's folder

    def push(self, version: str, *options: str, status: int = 0) -> None:
        write(self.publisher.folder / self.name / "version", version)
        self.publisher.run("push", self.name, self.name, "--snapshot", *options, status=status)

    def attach(self, release: Release, name: str) -> AbstractContextManager[None]:
        """The sidecar's hook fails for a version if its folder has the file refuse-VERSION."""
        pod = self.subscribed.with_name(name)
        self.hook_runs.setdefault(pod, [])
        return release.sidecar(self.subscribed, pod, f"{LOGGING_HOOK}; {REFUSING_HOOK}")

    def await_live(self, release: Release) -> None:
        def is_live() -> bool:
            row = json.loads(release.run(self.name, "subscriptions", "--json").splitlines()[0])
            has_sidecars = len(row.get("attachments", [])) == len(self.hook_runs) - 1
            return has_sidecars and row["state"] == "live" and row["wantedVersion"] == row["liveVersion"]

        wait_until(f"{self.subscribed} to be live with its sidecars", is_live)

    def expect_switches(self, *versions: str) -> None:
        """Since the last call, every hook has run for exactly these versions."""
        for folder, expected in self.hook_runs.items():
            expected += versions
            runs = (folder / "hook-runs").read_text().split()
            require(runs == expected, f"the hook in {folder} ran for {runs}, not for {expected}")
            require((folder / "current/version").read_text() == versions[-1], f"{folder} is not at {versions[-1]}")

    def refuse(self, version: str, sidecar: str, live: str) -> None:
        """One sidecar fails a version, and the whole machine goes back."""
        (self.subscribed.with_name(sidecar) / f"refuse-{version}").touch()
        self.push(version, "--canary", "1", *WAIT, status=1)
        for folder in self.hook_runs:
            self._await_hook(folder, live)
        self.expect_switches(version, live)

    @staticmethod
    def _await_hook(folder: Path, version: str) -> None:
        runs = folder / "hook-runs"
        wait_until(f"the hook for {version} in {folder}", lambda: runs.read_text().split()[-1] == version)


def upgrade_and_downgrade(current: Machine, released: Machine, url: str) -> None:
    """Each agent serves the other release's sidecar, and takes over the other's home and folder without a hook run."""
    old, new = released.release, current.release
    node = Node(f"node-of-{released.name}", current)
    old.join(node.name, url)
    with ExitStack() as sidecars:
        with old.agent(node.name):
            node.push("v1")
            options = ("--into", "srv", "--attachable", "--on-update", LOGGING_HOOK)
            old.run(node.name, "subscribe", node.reference, *options, *WAIT)
            node.expect_switches("v1")
            sidecars.enter_context(node.attach(old, "old"))
            sidecars.enter_context(node.attach(new, "new"))
            node.await_live(old)
            node.push("v2", *WAIT)
            node.expect_switches("v2")
        with new.agent(node.name):
            node.await_live(new)
            current.run("rollback", node.name, *WAIT)
            node.expect_switches("v1")
            node.refuse("v3", sidecar="old", live="v1")
            node.push("v4", *WAIT)
            node.expect_switches("v4")
            sidecars.enter_context(node.attach(old, "old-arriving"))
            node.await_live(new)
        with old.agent(node.name):
            node.await_live(old)
            node.push("v5", *WAIT)
            node.expect_switches("v5")
            node.refuse("v6", sidecar="new", live="v5")


def exchange(current: Machine, released: Machine, tracker: Release) -> list[str]:
    """Exchanges all that the released agent and the tracker support, and returns what that was."""
    exchanged = []
    for kind, send, is_supported in (
        ("files", send_file, True),
        ("trees, rollouts", send_tree, tracker.has_artifacts and released.release.has_artifacts),
        ("private artifacts", send_private, tracker.has_readers and released.release.has_readers),
    ):
        if is_supported:
            send(current, released)
            send(released, current)
            exchanged.append(kind)
    if tracker.has_artifacts and released.release.has_artifacts:
        exchange_steps(current, released)
        if tracker is current.release:
            return_part(current, released)
        look_up_beside(current, released)
    if not tracker.has_readers:
        refuse_readers(current)
    elif not released.release.has_readers:
        keep_private(current, released)
    return exchanged


def record_cache(machine: Machine) -> None:
    """Speeds up the later commands of the machine's release, also those on other trackers."""
    write(machine.folder / "warm-up/file", "for the start-up cache")
    machine.release.record_cache(machine.name, "push", "warm-up", "--snapshot")


def check(checkouts: list[Path], tracker_index: int, caches: Path) -> None:
    work = Path(tempfile.mkdtemp(prefix="fileswarm-exchange-"))
    current, *released = machines = [
        Machine(f"release{index}" if index else "current", Release(checkout, work, caches / f"{index}.aot"))
        for index, checkout in enumerate(checkouts)
    ]
    tracker = machines[tracker_index].release
    print(f"tracker of {checkouts[tracker_index]}, working in {work}", flush=True)
    with ExitStack() as running:
        url = running.enter_context(tracker.tracker())
        for machine in machines:
            machine.run("join", url, "--name", machine.name)
            running.enter_context(machine.release.agent(machine.name))
        if tracker.has_artifacts:
            record_cache(machines[tracker_index])
        background = running.enter_context(ThreadPoolExecutor(max_workers=1))
        for machine, checkout in zip(released, checkouts[1:], strict=True):
            upgrade = None
            if tracker is current.release and machine.release.has_archives:  # on one tracker, to save time
                upgrade = background.submit(upgrade_and_downgrade, current, machine, url)
            exchanged = exchange(current, machine, tracker)
            if upgrade:
                upgrade.result()
                exchanged.append("homes, folders, sidecars")
            place = f"on the tracker of {checkouts[tracker_index]}"
            print(f"ok: {', '.join(exchanged)} with {checkout}, {place}", flush=True)
    shutil.rmtree(work)


def main() -> None:
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    checkouts = [Path(argument) for argument in sys.argv[1:]]
    with tempfile.TemporaryDirectory(prefix="fileswarm-caches-") as caches, ThreadPoolExecutor(max_workers=2) as pool:
        for result in [pool.submit(check, checkouts, index, Path(caches)) for index in range(len(checkouts))]:
            result.result()


if __name__ == "__main__":
    main()
