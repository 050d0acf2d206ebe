"""The part of a recording with archives and attachable folders.

lucy publishes. milo has an attachable folder with a sidecar. nora archives into a folder, and otto into a bucket.
"""

from contextlib import ExitStack

from artifacts import LOGGING_HOOK, write
from release import Release
from s3 import Bucket

PEERS = ("lucy", "milo", "nora", "otto")
VERSIONS = {"ranker": 2, "ledger": 1}


def use_agents(release: Release, url: str, bucket: Bucket) -> None:
    """Leaves both versions of ranker and the private ledger in each archive, and ranker live at v2 with v1 kept."""
    lucy = release.folder("lucy")

    def push_ranker(version: int, *options: str) -> None:
        write(lucy / "ranker/config", f"ranker {version}\n")
        release.run("lucy", "push", "ranker", "ranker", "--snapshot", *options)

    for peer in PEERS:
        release.join(peer, url)
    release = bucket.grant(release)
    # The sidecar outlives the agent, as during an upgrade, so that the folder still lists it.
    with ExitStack() as sidecar, ExitStack() as agents:
        for peer in PEERS:
            agents.enter_context(release.agent(peer))
        push_ranker(1)
        write(lucy / "ledger/entries", "for the archives only\n")
        release.run("lucy", "push", "ledger", "ledger", "--readers", "nora,otto")
        release.run("nora", "subscribe", "lucy/*", "--archive", "--into", "archive", "--wait")
        release.run("otto", "subscribe", "lucy/*", "--archive", "--into", bucket.url, "--wait")
        options = ("--attachable", "--on-update", LOGGING_HOOK, "--wait")
        release.run("milo", "subscribe", "lucy/ranker", "--into", "srv", *options)
        milo = release.folder("milo")
        sidecar.enter_context(release.sidecar(milo / "srv", milo / "pod", LOGGING_HOOK))
        push_ranker(2, "--wait")


def rest_reads() -> list[tuple[str, str]]:
    """Callers, and the paths that they read."""
    paths = ["/artifacts/lucy/ledger/readers"]
    for name, count in VERSIONS.items():
        parts = ["sequence", "tags", "tags/latest", "versions", *(f"versions/{n + 1}" for n in range(count))]
        paths += [f"/artifacts/lucy/{name}/{part}" for part in parts]
        paths += [f"/rollouts/lucy/{name}/latest{part}" for part in ("", "/subscribers", "/moves")]
        paths.append(f"/archives/lucy/{name}")
    return [*(("lucy", path) for path in paths), *((peer, "/assignments") for peer in PEERS[1:])]
