"""The part of a recording with artifacts and subscriptions.

dora publishes, finn subscribes and downloads, and gus is a writer and runs a gateway.
"""

import json
from collections.abc import Mapping
from pathlib import Path

from release import Release, fetch, wait_until

PEERS = ("dora", "finn", "gus")
TAGS = {"app": ("latest", "stable"), "model": ("latest",), "data": ("latest",), "note": ("latest",)}
CHUNK_BYTES = 256 * 1024
LOGGING_HOOK = 'echo "$FILESWARM_VERSION" >> hook-runs'


def write(file: Path, text: str, size: int | None = None) -> None:
    """Larger files repeat their text, so that Git stores them in a few bytes."""
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text if size is None else (text * size)[:size])


def join(release: Release, url: str) -> None:
    for peer in PEERS:
        release.join(peer, url)
    with (release.home("finn") / "config.toml").open("a") as file:
        file.write(f'\n[[subscription]]\nartifact = "dora/note"\ninto = "{release.folder("finn")}/srv/note"\n')


def publish_first_versions(release: Release) -> None:
    dora = release.folder("dora")
    write(dora / "app/config", "version 1\n")
    write(dora / "app/lib/common", "in every version\n", 4096)
    write(dora / "app/run", "exit 0\n")
    (dora / "app/run").chmod(0o755)
    (dora / "app/empty").mkdir()
    (dora / "app/link").symlink_to("lib/common")
    release.run("dora", "push", "app", "app", "--snapshot", "--message", "the first version")
    release.run("dora", "tag", "app:v1", "stable")
    write(dora / "model/weights", "good\n")
    release.run("dora", "push", "model", "model", "--snapshot")
    write(dora / "data/first", "the first chunk\n", CHUNK_BYTES)
    write(dora / "data/second", "the second chunk\n", 4096)
    write(dora / "data/unwanted", "excluded by finn\n")
    release.run("dora", "push", "data", "data")
    write(dora / "manual.txt", "an offered file\n", 4096)
    write(dora / "poster.txt", "a cached file\n", 4096)
    release.run("dora", "offer", "manual.txt", "poster.txt")
    release.run("dora", "writers", "note", "add", "gus")
    write(release.folder("gus") / "note.txt", "pushed by a writer\n")
    release.run("gus", "push", "note.txt", "dora/note")


def roll_out(release: Release) -> None:
    """Leaves app live at v2 with v1 kept, and model's v2 halted by its canary."""
    options = ["--keep", "3", "--max-size", "1M", "--hook-timeout", "2m", "--on-update", LOGGING_HOOK]
    release.run("finn", "subscribe", "dora/app", "--into", "srv/app", *options, "--wait")
    check = LOGGING_HOOK + "; grep -q good current/weights || { echo bad weights; exit 1; }"
    release.run("finn", "subscribe", "dora/model", "--into", "srv/model", "--on-update", check, "--wait")
    release.run("finn", "subscribe", "dora/*:stable", "--into", "srv/archive", "--wait")
    release.run("finn", "get", "dora/app:v1", "--background")
    finn = release.folder("finn")
    wait_until("finn's copies", lambda: (finn / "app").exists() and (finn / "srv/note/current").exists())
    write(release.folder("dora") / "app/config", "version 2\n")
    release.run("dora", "push", "app", "app", "--wait")
    write(release.folder("dora") / "model/weights", "bad\n")
    release.run("dora", "push", "model", "model", "--canary", "1", "--wait", status=1)


def leave_unfinished_downloads(release: Release) -> None:
    """dora is offline, and gus holds only the first chunk of the tree."""
    write(release.folder("finn") / "copy.txt", "to be replaced\n")
    patient = ["--background", "--transport", "tcp", "--give-up-after", "3600"]
    release.run("finn", "get", "manual.txt", "-o", "copy.txt", "--from", "dora", "--force", *patient)
    release.run("finn", "get", "dora/data", "--into", "in", "--exclude", "unwanted", *patient, umask=0o027)
    await_first_chunk(release, "finn", "data")


def await_first_chunk(release: Release, peer: str, download: str) -> None:
    def has_first_chunk() -> bool:
        lines = map(json.loads, release.run(peer, "downloads", "--json").splitlines())
        return any(line.get("name") == download and line["bytes"] >= CHUNK_BYTES for line in lines)

    wait_until(f"the first chunk of {download}", has_first_chunk)


def use_agents(release: Release, url: str) -> None:
    join(release, url)
    with release.gateway("gus") as gateway_url, release.agent("finn"):
        with release.agent("dora"):
            publish_first_versions(release)
            roll_out(release)
            for path in ("/artifacts/dora/app/v2/config", "/files/poster.txt"):
                fetch(gateway_url + path)
            release.run("gus", "get", "dora/data", "--include", "first")
        leave_unfinished_downloads(release)


def version_paths(versions: Mapping[str, tuple[int, ...]]) -> list[str]:
    """The REST paths of these versions, by artifact, and of the artifacts' tags and rollouts."""
    paths = []
    for name, numbers in versions.items():
        parts = ["sequence", "tags", "tags/latest", "versions", *(f"versions/{number}" for number in numbers)]
        paths += [f"/artifacts/{name}/{part}" for part in parts]
        paths += [f"/rollouts/{name}/latest{part}" for part in ("", "/subscribers", "/moves")]
    return paths


def rest_paths() -> list[str]:
    """What finn reads of the stored artifacts and rollouts."""
    paths = ["/artifacts", "/artifacts?q=app", "/artifacts/dora/note/writers", "/assignments", "/rollouts"]
    for name, tags in TAGS.items():
        artifact = f"/artifacts/dora/{name}"
        paths += [f"{artifact}/{part}" for part in ("sequence", "tags", "versions", "versions/1")]
        paths += [f"{artifact}/tags/{tag}" for tag in tags]
    for name in ("app", "model"):
        rollout = f"/rollouts/dora/{name}/latest"
        paths += [f"/artifacts/dora/{name}/versions/2", rollout, f"{rollout}/subscribers"]
    return paths
