"""What must hold once the faults have ended, without another push."""

import time
from collections.abc import Callable, Iterator
from pathlib import Path

import content
from cluster import Cluster
from nodes import TIMEOUT_SECONDS, Failure, Machine
from team import Team
from traffic import HOOK_FILE, KEPT_VERSIONS, Artifact, Traffic

TEMPORARY_NAMES = ("*.tmp", "*.part", "*.part.map")


class Recovery:
    def __init__(self, cluster: Cluster, traffic: Traffic, team: Team) -> None:
        self._cluster, self._traffic, self._team = cluster, traffic, team
        self._tags: dict[Artifact, int] = {}

    def await_subscribers(self) -> None:
        self._await_none(lambda: self._lagging(self._cluster.subscribers))

    def check(self) -> None:
        cluster, start = self._cluster, self._cluster.history.now()
        self.await_subscribers()
        newcomer = cluster.add_newcomer()
        subscribers = [*cluster.subscribers, newcomer]
        for artifact in self._traffic.artifacts:
            artifact.subscribe(newcomer)
        self._await_none(lambda: self._lagging(subscribers))
        self._await_none(self._unreadable)
        for artifact, version in self._tags.items():
            for machine in subscribers:
                artifact.check_current_on(machine)
            artifact.model.check_tag(version, start, cluster.history.now(), "the healed cluster")
            newcomer.must("unsubscribe", artifact.reference)
        newcomer.must("stop")
        self._await_none(self._team.unsettled)
        self._await_none(lambda: (f"litter is left: {path}" for path in self._litter()))

    def _await_none(self, problems: Callable[[], Iterator[str]]) -> None:
        deadline = time.monotonic() + TIMEOUT_SECONDS
        pause = 0.5
        while problem := next(problems(), None):
            if time.monotonic() > deadline or self._cluster.history.violations:
                for machine in self._cluster.machines:
                    for command in ("status", "subscriptions", "why"):
                        machine.run(command)  # for its commands.log
                raise Failure("\n".join(dict.fromkeys([problem, *problems()])))
            self._cluster.history.record(f"waiting, because {problem}")
            time.sleep(pause)
            pause = min(1.3 * pause, 10)
            for tracker in self._cluster.trackers:
                tracker.start()

    def _lagging(self, subscribers: list[Machine]) -> Iterator[str]:
        for artifact in self._traffic.artifacts:
            versions = artifact.owner.run("versions", artifact.name, "--limit", "1000")
            tagged = [line["version"] for line in versions.lines("version") if "latest" in line["tags"]]
            if versions.status == 0:
                artifact.model.check_versions(versions.lines("version"))
            if not tagged:
                yield f"{artifact.reference} has no tagged version: {versions}"
                continue
            version = self._tags[artifact] = tagged[0]
            for machine in subscribers:
                if not artifact.is_live_on(machine, version):
                    yield f"{artifact.reference}:v{version} is not live on {machine.name}"
        watched = self._traffic.watched
        saved = content.read(watched.folder_on(watched.owner))
        if content.read(watched.folder_on(subscribers[0]) / f"versions/v{self._tags.get(watched)}") != saved:
            yield "the watch has not published the last save"

    def _unreadable(self) -> Iterator[str]:
        for artifact in self._traffic.artifacts:
            if not self._traffic.download(artifact):
                yield f"{artifact.reference} cannot be downloaded"
            wait = ("--wait", "--require", "all", "--timeout", "15s")
            if artifact.owner.run("rollout", "status", artifact.name, *wait).status != 0:
                yield f"the rollout of {artifact.reference} does not complete"
        if self._traffic.search() != self._tags:
            yield "a search does not look into the tagged versions"

    def _litter(self) -> Iterator[Path]:
        artifacts = self._traffic.artifacts
        for machine in self._cluster.machines:
            if machine is self._cluster.by_hand:
                continue  # its last turn may have left a download to resume
            yield from _other_than(machine.folder / "files", *(artifact.name for artifact in artifacts))
            for pattern in TEMPORARY_NAMES:
                # The cache of indexes resumes its partial files, and evicts them by age.
                found = (path for path in machine.folder.rglob(pattern) if path.parent.name != "indexes")
                yield from (path for path in found if not self._team.is_out_of_reach(path))
            # A pending copy stays for a day, in case its version still appears.
            for copy in machine.folder.glob("home/store/trees/*"):
                if not (copy / "copy.json").exists() and not (copy / "pending.json").exists():
                    yield copy
        for machine in self._cluster.subscribers:
            for artifact in artifacts:
                folder = artifact.folder_on(machine)
                yield from _other_than(folder, "current", "versions", ".fileswarm", HOOK_FILE)
                versions = sorted((folder / "versions").iterdir())
                yield from versions[:-KEPT_VERSIONS]
                yield from _other_than(folder / ".fileswarm/metadata", *(version.name for version in versions))


def _other_than(folder: Path, *names: str) -> Iterator[Path]:
    return (path for path in folder.iterdir() if path.name not in names)
