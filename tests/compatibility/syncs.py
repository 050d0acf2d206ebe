"""The part of a recording with running syncs. ines owns three synced folders, and jon is a writer of each.

thesis  ines has changed the draft and deleted a file, and jon has added his conflict copy of the notes. jon has the
        budget open, so its last change is deferred. The reader lena has a new file and a conflict copy of the draft.
plans   kai has published a file, and has been offline since. ines lacks that file, and has published another one.
photos  jon has deleted every file, and his sync holds that deletion.

A sync decides how many versions it makes of these changes, so the scenario waits for files and states.
"""

import json
import sys
from pathlib import Path
from typing import Any

from artifacts import write
from release import Release, wait_until

PEERS = ("ines", "jon", "kai", "lena")
CHAINS = ("ines/thesis", "ines/plans", "ines/photos")


def status(release: Release, peer: str, name: str) -> Any:
    watches = json.loads(release.run(peer, "status", "--json").splitlines()[-1])["watches"]
    return next(watch for watch in watches if watch["artifact"].endswith(f"/{name}"))


def await_sync(release: Release, peer: str, name: str, state: str = "current", problem: str = "") -> None:
    def is_reached() -> bool:
        sync = status(release, peer, name)
        return sync["state"] == state and problem in (sync.get("problem") or "")

    wait_until(f"{name} to be {state} on {peer}", is_reached)


def await_text(file: Path, text: str) -> None:
    wait_until(f"{text!r} in {file}", lambda: file.exists() and file.read_text() == text)


def settle(release: Release, peer: str, name: str) -> None:
    """Returns once the folder is current, and the online members have its changes."""
    result = release.attempt(peer, "sync", name, "--wait")
    # Since 0.11.0, the wait fails if no member with the whole folder is online.
    if result.returncode != 0 and "has your changes yet" not in result.stderr:
        sys.exit(f"{peer} cannot settle {name}:\n{result.stderr}")


def share(release: Release, name: str, files: tuple[str, ...], writers: str, readers: str = "") -> None:
    for file in files:
        write(release.folder("ines") / name / file, f"{file} 1\n")
    release.run("ines", "sync", name, "--with", writers, *(("--readers", readers) if readers else ()))
    for peer in filter(None, [*writers.split(","), readers]):
        release.run(peer, "sync", name, f"ines/{name}", "--wait")


def revise_thesis(release: Release) -> None:
    """jon is offline, so ines publishes her notes before he can publish his."""
    ines, jon, lena = (release.folder(peer) / "thesis" for peer in ("ines", "jon", "lena"))
    write(lena / "draft", "draft by lena\n")
    write(lena / "remarks", "only for lena\n")
    write(jon / "notes", "notes by jon\n")
    write(ines / "draft", "draft 2\n")
    (ines / "outline").unlink()
    with release.agent("ines"):
        settle(release, "ines", "thesis")
        write(ines / "notes", "notes by ines\n")
        settle(release, "ines", "thesis")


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
        settle(release, "kai", "plans")
    revise_thesis(release)
    write(ines / "plans/autumn", "autumn by ines\n")
    # The file stays open until jon's agent has stopped.
    with (jon / "thesis/budget").open("a"), release.agent("ines"), release.agent("jon"), release.agent("lena"):
        await_text(ines / "thesis/notes (conflict from jon)", "notes by jon\n")
        write(ines / "thesis/budget", "budget 2\n")
        await_text(lena / "thesis/budget", "budget 2\n")
        await_sync(release, "jon", "thesis", "waiting", "budget")
        await_text(lena / "thesis/draft (conflict, lena)", "draft by lena\n")
        for photo in (jon / "photos").iterdir():
            if photo.is_file():
                photo.unlink()
        await_sync(release, "jon", "photos", "held", "would delete 2 files")
        await_text(jon / "plans/autumn", "autumn by ines\n")
        for peer in ("ines", "jon"):
            await_sync(release, peer, "plans", "waiting", "spring")


def rest_reads() -> list[tuple[str, str]]:
    """Callers, and the paths that they read. record.py adds the versions and changes of CHAINS."""
    return [("ines", f"/artifacts/{name}/{part}") for name in CHAINS for part in ("writers", "readers")]
