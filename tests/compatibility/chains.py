"""The part of a recording with a chain of changes, the kinds of its members, and the remembered options of a push.

mona owns the synced folder lab. She has changed the draft, moved a file, and rolled back a mistake in the outline. Her
sync keeps back a likely secret. The writer nils takes only the papers. The writer olga paused before those changes, and
has edited the notes since. The reader paul downloaded lab and subscribed to it before them, and has been offline since.

mona has also pushed a kit, with an allowed secret and a pattern that leaves out its logs.
"""

import os

from artifacts import version_paths, write
from release import Release
from syncs import await_sync, await_text, settle

PEERS = ("mona", "nils", "olga", "paul")
CHAINS = ("mona/lab",)
VERSIONS = {"mona/kit": (1,)}
MODIFIED_NANOS = 1_600_000_000_123_456_000


def share_lab(release: Release) -> None:
    lab = release.folder("mona") / "lab"
    for name in ("papers/draft", "papers/outline", "data/raw", "notes"):
        write(lab / name, f"{name} 1\n")
    os.utime(lab / "data/raw", ns=(MODIFIED_NANOS, MODIFIED_NANOS))
    release.run("mona", "sync", "lab", "--with", "nils,olga", "--readers", "paul")
    release.run("nils", "sync", "lab", "mona/lab", "--include", "papers", "--wait")
    with release.agent("olga"):
        release.run("olga", "sync", "lab", "mona/lab", "--wait")
        release.run("olga", "pause", str(release.folder("olga") / "lab"))
        write(release.folder("olga") / "lab/notes", "notes by olga\n")
    with release.agent("paul"):
        release.run("paul", "get", "mona/lab")
        release.run("paul", "subscribe", "mona/lab", "--into", "srv", "--wait")


def revise_lab(release: Release) -> None:
    mona, nils = (release.folder(peer) / "lab" for peer in ("mona", "nils"))
    write(mona / "papers/draft", "papers/draft 2\n")
    await_text(nils / "papers/draft", "papers/draft 2\n")
    (mona / "data/raw").rename(mona / "data/samples")
    settle(release, "mona", "lab")
    write(mona / "papers/outline", "a mistake\n")
    await_text(nils / "papers/outline", "a mistake\n")
    release.run("mona", "rollback", "mona/lab")
    for lab in (mona, nils):
        await_text(lab / "papers/outline", "papers/outline 1\n")
    write(mona / ".env", "PASSWORD=kept back\n")
    await_sync(release, "mona", "lab", "held", ".env")


def push_kit(release: Release) -> None:
    kit = release.folder("mona") / "kit"
    write(kit / "tool", "tool 1\n")
    write(kit / ".env", "PASSWORD=allowed\n")
    write(kit / "first.log", "left out\n")
    release.run("mona", "push", "kit", "--allow", ".env", "--exclude", "*.log")
    release.run("mona", "writers", "kit", "add", "nils")


def use_agents(release: Release, url: str) -> None:
    for peer in PEERS:
        release.join(peer, url)
    with release.agent("mona"), release.agent("nils"):
        share_lab(release)
        revise_lab(release)
        push_kit(release)


def rest_reads() -> list[tuple[str, str]]:
    """Callers, and the paths that they read. record.py adds the versions and changes of CHAINS."""
    members = [f"/artifacts/mona/{part}" for part in ("lab/writers", "lab/readers", "kit/writers")]
    return [*(("mona", path) for path in (*members, *version_paths(VERSIONS))), ("paul", "/assignments")]
