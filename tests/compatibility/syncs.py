"""The part of a recording with running syncs. ines owns three synced folders, and jon is a writer of each.

thesis  v2 has changed the draft and deleted a file, and v4 has added jon's conflict copy of the notes. jon has the
        budget open, so its change in v5 is deferred. The reader lena has a new file and a conflict copy of the draft.
plans   kai has pushed v2, and has been offline since. ines has pushed v3 past that version.
photos  jon has deleted every file, and his sync holds that deletion.
"""

import json
from pathlib import Path
from typing import Any

from artifacts import version_paths, write
from release import Release, wait_until

PEERS = ("ines", "jon", "kai", "lena")
VERSIONS = {"ines/thesis": (1, 2, 3, 4, 5), "ines/plans": (1, 2, 3), "ines/photos": (1,)}


def status(release: Release, peer: str, name: str) -> Any:
    watches = json.loads(release.run(peer, "status", "--json").splitlines()[-1])["watches"]
    return next(watch for watch in watches if watch["artifact"] == f"ines/{name}")


def await_sync(release: Release, peer: str, name: str, version: int, state: str = "current", problem: str = "") -> None:
    def is_reached() -> bool:
        sync = status(release, peer, name)
        return (sync["version"], sync["state"]) == (version, state) and problem in (sync.get("problem") or "")

    wait_until(f"{name} to be {state} at v{version} on {peer}", is_reached)


def await_text(file: Path, text: str) -> None:
    wait_until(f"{text!r} in {file}", lambda: file.exists() and file.read_text() == text)


def share(release: Release, name: str, files: tuple[str, ...], writers: str, readers: str = "") -> None:
    for file in files:
        write(release.folder("ines") / name / file, f"{file} 1\n")
    release.run("ines", "sync", name, "--with", writers, *(("--readers", readers) if readers else ()))
    for peer in filter(None, [*writers.split(","), readers]):
        release.run(peer, "sync", name, f"ines/{name}")
        await_sync(release, peer, name, 1)


def revise_thesis(release: Release) -> None:
    """jon is offline, so ines pushes her notes before he can push his."""
    ines, jon, lena = (release.folder(peer) / "thesis" for peer in ("ines", "jon", "lena"))
    write(lena / "draft", "draft by lena\n")
    write(lena / "remarks", "only for lena\n")
    write(jon / "notes", "notes by jon\n")
    write(ines / "draft", "draft 2\n")
    (ines / "outline").unlink()
    with release.agent("ines"):
        await_sync(release, "ines", "thesis", 2)
        write(ines / "notes", "notes by ines\n")
        await_sync(release, "ines", "thesis", 3)


def use_agents(release: Release, url: str) -> None:
    ines, jon, kai, lena = (release.folder(peer) for peer in PEERS)
    for peer in PEERS:
        release.join(peer, url)
    with release.agent("kai"):
        with release.agent("ines"), release.agent("jon"), release.agent("lena"):
            share(release, "thesis", ("draft", "notes", "budget", "outline"), writers="jon", readers="lena")
            share(release, "plans", ("spring", "autumn"), writers="jon,kai")
            share(release, "photos", ("beach", "hills"), writers="jon")
        write(kai / "plans/spring", "spring by kai\n")
        await_sync(release, "kai", "plans", 2)
    revise_thesis(release)
    write(ines / "plans/autumn", "autumn by ines\n")
    # The file stays open until jon's agent has stopped.
    with (jon / "thesis/budget").open("a"), release.agent("ines"), release.agent("jon"), release.agent("lena"):
        await_text(ines / "thesis/notes (conflict from jon)", "notes by jon\n")
        await_sync(release, "ines", "thesis", 4)
        write(ines / "thesis/budget", "budget 2\n")
        await_sync(release, "jon", "thesis", 5, "waiting", "budget")
        await_sync(release, "lena", "thesis", 5)
        await_text(lena / "thesis/draft (conflict, lena)", "draft by lena\n")
        for photo in (jon / "photos").iterdir():
            photo.unlink()
        await_sync(release, "jon", "photos", 1, "held", "has no files")
        for peer in ("ines", "jon"):
            await_sync(release, peer, "plans", 3)


def rest_reads() -> list[tuple[str, str]]:
    """Callers, and the paths that they read."""
    members = [f"/artifacts/{name}/{part}" for name in VERSIONS for part in ("writers", "readers")]
    return [("ines", path) for path in (*members, *version_paths(VERSIONS))]
