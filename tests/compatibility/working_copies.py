"""The part of a recording with working copies, a watch, a partial subscription and a link.

abe has pushed v1 of a paper, and the writer bea has pushed v2 from her download. Both have edited their working copies
since, so only their caches have those versions. abe also watches his notes, of which v2 and v3 are kept, and has made
a link to the paper's figures. cleo subscribes to the paper's text, and has been offline since v1. dan has one file.
"""

import json

from artifacts import version_paths, write
from release import Release, wait_until

PEERS = ("abe", "bea", "cleo", "dan")
VERSIONS = {"abe/paper": (1, 2), "abe/notes": (2, 3)}


def take_turns(release: Release) -> None:
    abe, bea = (release.folder(peer) / "paper" for peer in ("abe", "bea"))
    for name in ("text/draft", "text/summary", "figures/plot", "title", "scratch"):
        write(abe / name, f"{name} 1\n")
    release.run("abe", "push", "paper", "--exclude", "scratch")
    release.run("abe", "writers", "paper", "add", "bea")
    with release.agent("cleo"):
        release.run("cleo", "subscribe", "abe/paper", "--into", "srv", "--include", "text", "--wait")
    with release.agent("dan"):
        release.run("dan", "get", "abe/paper/text/draft")
    with release.agent("bea"):
        release.run("bea", "get", "abe/paper")
        write(bea / "text/draft", "text/draft 2\n")
        write(bea / "text/appendix", "text/appendix 2\n")
        release.run("bea", "push", "paper", "abe/paper")
        await_listed(release, "appendix")
    write(abe / "title", "edited by abe\n")
    (abe / "text/summary").unlink()
    write(bea / "text/draft", "edited by bea\n")


def watch_notes(release: Release) -> None:
    """Each version has one file, which the next one replaces."""
    notes = release.folder("abe") / "notes"
    write(notes / "monday", "notes of monday\n")
    write(notes / "scratch", "left out\n")
    release.run("abe", "push", "notes", "--watch", "--keep", "2", "--exclude", "scratch")
    for former, name in (("monday", "tuesday"), ("tuesday", "wednesday")):
        write(notes / name, f"notes of {name}\n")
        (notes / former).unlink()
        await_listed(release, name)


def await_listed(release: Release, name: str) -> None:
    wait_until(f"a listing with {name}", lambda: name in release.attempt("abe", "search", name, "--paths").stdout)


def make_link(release: Release, gateway_url: str) -> str:
    """Returns the link's path."""
    output = release.run("abe", "link", "abe/paper:v1/figures", "--expires", "365d", "--json")
    url: str = json.loads(output.splitlines()[-1])["url"]
    return url.removeprefix(gateway_url.rstrip("/"))


def use_agents(release: Release, url: str) -> dict[str, object]:
    """Returns the entries for secrets.json."""
    for peer in PEERS:
        release.join(peer, url)
    with release.gateway("abe") as gateway_url:
        take_turns(release)
        watch_notes(release)
        return {"link": make_link(release, gateway_url)}


def rest_reads() -> list[tuple[str, str]]:
    """Callers, and the paths that they read."""
    listings = ["/paths?q=appendix", "/paths?q=wednesday", "/paths/abe/paper?path=text", "/missing-listings"]
    paths = ["/artifacts/abe/paper/writers", *version_paths(VERSIONS), *listings]
    return [*(("abe", path) for path in paths), ("cleo", "/assignments")]
