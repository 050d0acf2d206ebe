"""What users do during the faults. Each step checks at once that its status 0 was true."""

from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from random import Random

import content
from cluster import Cluster
from faults import LEASE_SECONDS, Faults
from history import Outcome
from model import Model
from nodes import Machine

KEPT_VERSIONS = 2
HOOK_FILE = "loaded"
WAIT = ("--wait", "--timeout", "15s")


class Artifact:
    """A publisher's folder, and its copies on other machines."""

    def __init__(self, owner: Machine, name: str, is_watched: bool = False) -> None:
        self.owner, self.name = owner, name
        self.reference = f"{owner.name}/{name}"
        self.model = Model(content.Content(self.reference, is_watched), owner.lab.history)
        self.generation = 0

    def edit(self) -> None:
        self.generation += 1
        self.model.content.write(self.folder_on(self.owner), self.generation)

    def begin_push(self, generation: int) -> None:
        self.model.begin_move(range(generation, generation + 1))

    def folder_on(self, machine: Machine) -> Path:
        return machine.folder / "files" / self.name

    def subscribe(self, machine: Machine) -> None:
        hook = f"echo $FILESWARM_VERSION >>{HOOK_FILE}"
        options = ("--into", f"files/{self.name}", "--keep", str(KEPT_VERSIONS), "--on-update", hook)
        machine.must("subscribe", self.reference, *options)

    def current_on(self, machine: Machine) -> int | None:
        try:
            return int((self.folder_on(machine) / "current").readlink().name.removeprefix("v"))
        except FileNotFoundError:
            return None

    def is_live_on(self, machine: Machine, version: int) -> bool:
        hook_file = self.folder_on(machine) / HOOK_FILE
        is_loaded = hook_file.exists() and hook_file.read_text().endswith(f"v{version}\n")
        return is_loaded and self.current_on(machine) == version

    def check_current_on(self, machine: Machine) -> None:
        where = f"current on {machine.name}"
        version = self.current_on(machine)
        if version is None:
            machine.lab.history.violate(f"{where} is missing for {self.reference}")
            return
        try:
            files = content.read(self.folder_on(machine) / f"versions/v{version}")
        except FileNotFoundError:
            files = {}
        if self.current_on(machine) == version:  # otherwise retention may have deleted it
            self.model.check_copy(version, files, where)


class Traffic:
    def __init__(self, cluster: Cluster, faults: Faults) -> None:
        self.successes: Counter[str] = Counter()
        self._cluster, self._faults = cluster, faults
        anna, ben = cluster.publishers
        self.snapshots = Artifact(anna, "model")
        self.in_place = Artifact(ben, "docs")
        self.watched = Artifact(ben, "notes", is_watched=True)
        self.artifacts = [self.snapshots, self.in_place, self.watched]
        self._has_unpushed_edit = False

    def start(self) -> None:
        for artifact, options in ((self.snapshots, ["--snapshot"]), (self.in_place, []), (self.watched, ["--watch"])):
            artifact.edit()
            self._cluster.history.require(self._push(artifact, *options), "a first push failed")
            with ThreadPoolExecutor() as pool:
                list(pool.map(artifact.subscribe, self._cluster.subscribers))

    def push_snapshot_or_roll_back(self, random: Random) -> None:
        artifact = self.snapshots
        if random.random() < 0.75:
            artifact.edit()
            strategy = random.choice([(), (), ("--together",), ("--canary", "1"), ("--batch", "2")])
            self._push(artifact, "--snapshot", *strategy, *_choose_wait(random))
            return
        options = _choose_wait(random)
        artifact.model.begin_move(range(1, artifact.generation))
        outcome = artifact.owner.run("rollback", artifact.name, *options)
        if outcome.status == 0:
            self.successes["rollback"] += 1
            artifact.model.moved_to(outcome.result["version"])
            self._check_wait(artifact, outcome, options)

    def push_in_place(self, random: Random) -> None:
        # Until a push has succeeded, the folder may be the only copy of its version.
        if not self._has_unpushed_edit:
            self.in_place.edit()
        self._has_unpushed_edit = not self._push(self.in_place, *_choose_wait(random))

    def save_watched(self, _: Random) -> None:
        self.watched.begin_push(self.watched.generation + 1)
        self.watched.edit()
        self.successes["save"] += 1
        self._cluster.history.record(f"{self.watched.owner.name} saves generation {self.watched.generation} of notes")

    def download_or_search(self, random: Random) -> None:
        if random.random() < 0.7:
            self.download(random.choice(self.artifacts))
        else:
            self.search()

    def download(self, artifact: Artifact) -> bool:
        """Updates the reader's folder, and returns whether it has the tag's version."""
        reader = self._cluster.reader
        artifact.folder_on(reader).parent.mkdir(exist_ok=True)
        outcome = reader.run("get", artifact.reference, "-o", f"files/{artifact.name}", "--give-up-after", "15")
        if outcome.status != 0:
            return False
        self.successes["get"] += 1
        version = int(outcome.result["tree"]["reference"].rpartition(":v")[2])
        artifact.model.check_copy(version, content.read(artifact.folder_on(reader)), "a download")
        if "as last seen" in outcome.output:  # without a tracker, get says that it takes a known version
            return False
        artifact.model.check_tag(version, outcome.start, outcome.end, "a download")
        return True

    def search(self) -> dict[Artifact, int]:
        """Looks for a file that each artifact has, and returns the versions in which it was found."""
        outcome = self._cluster.reader.run("search", "report.txt", "--paths")
        if outcome.status != 0:
            return {}
        self.successes["search"] += 1
        found = {}
        for line in outcome.lines("path"):
            artifact = next(one for one in self.artifacts if one.name == line["name"])
            artifact.model.check_found(line["version"], line["path"])
            found[artifact] = line["version"]
        is_complete = len(found) + outcome.result["unsearched"] >= len(self.artifacts)
        self._cluster.history.require(is_complete, f"a search missed a folder, and did not say so: {outcome.output}")
        return found

    def read_current(self, _: Random) -> None:
        for artifact in self.artifacts:
            for machine in self._cluster.subscribers:
                artifact.check_current_on(machine)

    def _push(self, artifact: Artifact, *options: str) -> bool:
        artifact.begin_push(artifact.generation)
        self._faults.announce_push()
        outcome = artifact.owner.run("push", f"files/{artifact.name}", *options)
        if outcome.status != 0:
            return False
        self.successes["push"] += 1
        self._faults.allow_more()
        artifact.model.pushed(outcome.result["version"], outcome.result["tree"])
        self._check_wait(artifact, outcome, options)
        return True

    def _check_wait(self, artifact: Artifact, outcome: Outcome, options: tuple[str, ...]) -> None:
        """By default, a wait may leave out only the machines that a fault can have taken offline."""
        if "--wait" not in options:
            return
        version = outcome.result["version"]
        for machine in self._cluster.subscribers:
            if "all" in options or self._faults.has_spared(machine, outcome.start - 2 * LEASE_SECONDS):
                self._cluster.history.require(
                    artifact.is_live_on(machine, version),
                    f"--wait succeeded, but {artifact.reference}:v{version} is not live on {machine.name}",
                )


def _choose_wait(random: Random) -> tuple[str, ...]:
    return random.choice([(), (), WAIT, (*WAIT, "--require", "all")])
