"""The part of a recording with history, stored links, uploads and a spare.

edda has pushed three versions of a report, and has pruned v1. v2 deleted a file of mode 600 and a folder of mode 700.
The writer fritz lost an edit to `get --force`, and has a conflict copy. edda has also pushed `Paper` and `paper` twice
each, which 0.8.0 wrongly keeps in one history. Her gateway has links of every kind, and an unfinished upload.

greta has pushed v3 of a site. hugo subscribes to it, and has been offline since v2. His spare is from v1.
"""

import base64
import json
import urllib.parse
import urllib.request

from artifacts import version_paths, write
from release import Release, send, wait_until

PEERS = ("edda", "fritz", "greta", "hugo")
VERSIONS = {
    "edda/report": (2, 3),
    "edda/Paper": (1, 2),
    "edda/paper": (1, 2),
    "edda/accounts": (1, 2),
    "edda/export": (2,),
    "greta/site": (1, 2, 3),
}
PRIVATE = ("--readers", "fritz")
SPARE_MIN_ENTRIES = 1_000


def link(release: Release, *arguments: str) -> str:
    output = release.run("edda", "link", *arguments, "--expires", "365d", "--json")
    return str(json.loads(output.splitlines()[-1])["url"])


def start_report(release: Release) -> dict[str, str]:
    """Pushes v1, and returns the links to it."""
    report = release.folder("edda") / "report"
    for name in ("draft", "summary", "figures/plot", "figures/legend", "salaries", "interviews/first"):
        write(report / name, f"{name} 1\n")
    (report / "salaries").chmod(0o600)
    (report / "interviews").chmod(0o700)
    release.run("edda", "push", "report", "edda/report", "--allow", "salaries", "--allow", "interviews")
    release.run("edda", "writers", "edda/report", "add", "fritz")
    links = {
        "fixedFolder": link(release, "edda/report/figures"),
        "fixedFile": link(release, "edda/report/draft"),
        "following": link(release, "edda/report/figures", "--follow"),
        "revoked": link(release, "edda/report"),
    }
    release.run("edda", "withdraw", links["revoked"])
    return links


def revise_report(release: Release) -> None:
    """Each later version changes a file that fritz has edited."""
    edda, fritz = (release.folder(peer) / "report" for peer in ("edda", "fritz"))
    release.run("fritz", "get", "edda/report")

    for name in ("draft", "figures/plot"):
        write(edda / name, f"{name} 2\n")
    for name in ("salaries", "interviews/first"):
        (edda / name).unlink()
    (edda / "interviews").rmdir()
    release.run("edda", "push", "report", "edda/report", "--message", "the second draft")
    write(fritz / "draft", "discarded by fritz\n")
    release.run("fritz", "get", "edda/report", "--force")

    write(edda / "summary", "summary 3\n")
    release.run("edda", "push", "report", "edda/report")
    write(fritz / "summary", "kept by fritz\n")
    release.run("fritz", "get", "edda/report", "--keep-both")
    release.run("edda", "rm", "edda/report", "--keep", "2")


def push_namesakes(release: Release) -> None:
    """The folders' names differ by more than case, so that any disk can restore them."""
    for version in (1, 2):
        for name, folder in (("Paper", "upper"), ("paper", "lower")):
            write(release.folder("edda") / folder / "draft", f"{name} {version}\n")
            write(release.folder("edda") / folder / f"only-in-{folder}", f"unchanged in {name}\n")
            release.run("edda", "push", folder, f"edda/{name}")


def link_private_folder(release: Release) -> str:
    accounts = release.folder("edda") / "accounts"
    write(accounts / "audit/balance", "balance 1\n")
    write(accounts / "payroll", "not for guests\n")
    release.run("edda", "push", "accounts", "edda/accounts", *PRIVATE)
    url = link(release, "edda/accounts/audit")
    write(accounts / "audit/balance", "balance 2\n")
    release.run("edda", "push", "accounts", "edda/accounts")
    return url


def link_and_remove(release: Release, name: str) -> str:
    """Returns a link that followed a private artifact until its removal."""
    write(release.folder("edda") / name / "contents", f"{name} for the guest\n")
    release.run("edda", "push", name, f"edda/{name}", *PRIVATE)
    url = link(release, f"edda/{name}", "--follow")
    release.run("edda", "rm", f"edda/{name}", "--yes")
    return url


def link_removed_artifacts(release: Release) -> dict[str, str]:
    links = {
        "followingRemoved": link_and_remove(release, "leaflet"),
        "followingRemovedAndPushedAgain": link_and_remove(release, "export"),
    }
    write(release.folder("edda") / "other-export/contents", "not for the former guest\n")
    release.run("edda", "push", "other-export", "edda/export", *PRIVATE)
    return links


def link_offer(release: Release) -> str:
    write(release.folder("edda") / "agenda.txt", "an offered agenda\n")
    release.run("edda", "offer", "agenda.txt")
    return link(release, "agenda.txt")


def upload(url: str, name: str, data: bytes, sent_bytes: int) -> str:
    """Sends the start of a file by tus, with its name as its id. Returns the upload's URL."""
    encoded = base64.b64encode(name.encode()).decode()
    headers = {
        "Tus-Resumable": "1.0.0",
        "Upload-Length": str(len(data)),
        "Upload-Metadata": f"filename {encoded},id {encoded}",
        "Content-Type": "application/offset+octet-stream",
    }
    with send(urllib.request.Request(url, data[:sent_bytes], headers)) as response:
        return urllib.parse.urljoin(url, str(response.headers["Location"]))


def take_uploads(release: Release) -> dict[str, str]:
    """The link takes three files, of which one has arrived and one is unfinished."""
    (release.folder("edda") / "incoming").mkdir()
    url = link(release, "--upload", "incoming", "--max-files", "3", "--max-size", "1M")
    return {
        "upload": url,
        "finishedUpload": upload(url, "letter.txt", b"a whole letter\n", sent_bytes=15),
        "unfinishedUpload": upload(url, "scans/page.txt", b"first half, second half\n", sent_bytes=12),
    }


def leave_spare(release: Release) -> None:
    """Symbolic links make the tree large enough for a spare, and cost the least to record and restore."""
    site = release.folder("greta") / "site"

    def push(version: int, *options: str) -> None:
        write(site / "index", f"index {version}\n")
        release.run("greta", "push", "site", "greta/site", *options)

    write(site / "styles/main", "in every version\n")
    write(site / "scripts/main", "before v3\n")
    for number in range(SPARE_MIN_ENTRIES):
        (site / str(number)).symlink_to("index")
    with release.agent("greta"):
        push(1)
        with release.agent("hugo"):
            release.run("hugo", "subscribe", "greta/site", "--into", "srv", "--keep", "1", "--wait")
            push(2, "--wait")
            subscribed = release.folder("hugo") / "srv"
            wait_until("the spare", (subscribed / ".fileswarm/metadata/spare/content.stamps").exists)
            wait_until("v1 to be pruned", lambda: not (subscribed / "versions/v1").exists())
        write(site / "scripts/main", "from v3\n")
        push(3)


def use_agents(release: Release, url: str) -> dict[str, object]:
    """Returns the entries for secrets.json."""
    for peer in PEERS:
        release.join(peer, url)
    with release.gateway("edda"):
        links = start_report(release)
        with release.agent("fritz"):
            revise_report(release)
        push_namesakes(release)
        links |= {"privateFolder": link_private_folder(release), "offeredFile": link_offer(release)}
        links |= link_removed_artifacts(release) | take_uploads(release)
    leave_spare(release)
    return {"links": links}


def rest_reads() -> list[tuple[str, str]]:
    """Callers, and the paths that they read."""
    parts = ("report/writers", "accounts/readers", "export/readers", "leaflet/readers", "leaflet/sequence")
    paths = [*(f"/artifacts/edda/{part}" for part in parts), *version_paths(VERSIONS)]
    return [*(("edda", path) for path in paths), ("hugo", "/assignments")]
