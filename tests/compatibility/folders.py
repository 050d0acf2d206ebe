"""The part of a recording with pushed and downloaded folders, and a startup check.

uma has pushed two versions of a book in place. The others have been offline since v1. vic, a writer, has all of it, wes
has one part, xena has two parts from separate downloads, and yuri's download is unfinished. zoe subscribes with a
startup check. Each copy has its own machine, because a download reuses the machine's other copies.

uma has also pushed a private folder in place, under another name than the folder's, and vic has downloaded it.
"""

from artifacts import CHUNK_BYTES, await_first_chunk, version_paths, write
from release import Release

PEERS = ("uma", "vic", "wes", "xena", "yuri", "zoe")
VERSIONS = {"uma/book": (1, 2), "uma/diary": (1,)}
CHECKS = ("--check", "test -e current/title", "--startup-check", 'echo "$FILESWARM_VERSION" >> startup-checks')


def push_book(release: Release, version: int) -> None:
    """Each version changes a file in every part, adds a file and drops one. The cover is the first chunk."""
    book = release.folder("uma") / "book"
    write(book / "images/cover", "in every version\n", CHUNK_BYTES)
    for name in ("images/list", "text/chapter", f"text/only-in-v{version}", "title", "scratch"):
        write(book / name, f"{name} {version}\n")
    (book / f"text/only-in-v{version - 1}").unlink(missing_ok=True)
    release.run("uma", "push", "book", "--exclude", "scratch")


def spread_first_versions(release: Release) -> None:
    push_book(release, 1)
    release.run("uma", "writers", "book", "add", "vic")
    write(release.folder("uma") / "private/entry", "for vic only\n")
    release.run("uma", "push", "private", "diary", "--readers", "vic")
    with release.agent("vic"):
        release.run("vic", "get", "uma/book")
        release.run("vic", "get", "uma/diary")
    release.run("wes", "get", "uma/book", "--include", "images")
    with release.agent("xena"):
        for part in ("images", "text"):
            release.run("xena", "get", "uma/book", "--include", part)
    with release.agent("zoe"):
        release.run("zoe", "subscribe", "uma/book", "--into", "srv", *CHECKS, "--wait")


def use_agents(release: Release, url: str) -> None:
    for peer in PEERS:
        release.join(peer, url)
    with release.agent("wes"):
        with release.agent("uma"):
            spread_first_versions(release)
        with release.agent("yuri"):  # wes, the only holder online, serves just the first chunk
            release.run("yuri", "get", "uma/book", "--background", "--give-up-after", "3600")
            await_first_chunk(release, "yuri", "book")
    with release.agent("uma"):
        push_book(release, 2)


def rest_reads() -> list[tuple[str, str]]:
    """Callers, and the paths that they read."""
    paths = ["/artifacts/uma/book/writers", "/artifacts/uma/diary/readers", *version_paths(VERSIONS)]
    return [*(("uma", path) for path in paths), ("zoe", "/assignments")]
