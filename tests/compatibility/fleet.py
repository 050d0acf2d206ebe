"""The part of a recording with members, readers, writer keys, staged rollouts and mirrors.

hana publishes and is a mirror. ivan is the canary, and reads through his group. jill reads by name, waits for the
paused rollout and runs a gateway. kim is a former reader.
"""

import json
import shutil
import sys
from pathlib import Path

from artifacts import LOGGING_HOOK, write
from release import Release, fetch, wait_until

sys.path.append(str(Path(__file__).resolve().parents[2] / "benchmarks"))
from stand_in_hub import Hub

PEERS = ("hana", "ivan", "jill", "kim")
VERSIONS = {"service": 3, "secret": 1, "build": 1}
TOKEN = ("--token-file", "operator-token")
INVITATIONS = {
    "gpu": ("--group", "gpu", "--site", "berlin", "--uses", "2", "--expires", "7d"),
    "single": (),
    "revoked": (),
    "jobs": ("--ephemeral", "--uses", "unlimited", "--expires", "never"),
    "reusable": ("--reusable-names", "--uses", "unlimited", "--expires", "7d"),
}


def admit(release: Release, url: str) -> dict[str, str]:
    """Returns the join links of INVITATIONS."""
    release.join("hana", url)
    shutil.copy(release.work / "tracker/operator-token", release.folder("hana"))
    issued = {
        name: json.loads(release.run("hana", "admin", "invite", *terms, *TOKEN, "--json"))
        for name, terms in INVITATIONS.items()
    }
    for peer, invitation in (("ivan", "gpu"), ("jill", "single"), ("kim", "reusable")):
        release.join(peer, issued[invitation]["link"])
    release.run("hana", "admin", "revoke", issued["revoked"]["invitation"]["id"], *TOKEN)
    release.run("hana", "admin", "group", "add", "staging", "ivan", *TOKEN)
    return {name: invitation["link"] for name, invitation in issued.items()}


def publish_privately(release: Release) -> None:
    """Leaves a snapshot at hana, a subscribed copy at ivan and a downloaded one at jill."""
    write(release.folder("hana") / "secret/weights", "for readers only\n")
    release.run("hana", "push", "secret", "secret", "--snapshot", "--readers", "@gpu,jill,kim")
    release.run("hana", "readers", "secret", "remove", "kim")
    release.run("ivan", "subscribe", "hana/secret", "--into", "srv/secret", "--wait")
    release.run("jill", "get", "hana/secret")


def publish_from_job(release: Release, link: str) -> str:
    """Leaves the only copy at ivan, and returns the writer key."""
    key = release.run("hana", "writers", "build", "add", "ci", "--new-key").strip()
    release.run("ivan", "subscribe", "hana/build", "--into", "srv/build")
    write(release.folder("kim") / "build/result", "pushed by a job\n")
    job = release.with_variables(FILESWARM_JOIN_LINK=link, FILESWARM_WRITER_KEY=key)
    job.run("kim", "push", "build", "hana/build", "--wait")  # the job takes only its address from kim's home
    return key


def pause_rollout(release: Release) -> None:
    """Rolls v2 back, and leaves v3 live at ivan and staged at jill."""

    def push(version: int, *options: str) -> None:
        write(release.folder("hana") / "service/config", f"service {version}\n")
        release.run("hana", "push", "service", "service", "--snapshot", *options)

    push(1)
    for peer in ("ivan", "jill"):
        release.run(peer, "subscribe", "hana/service", "--into", "srv/service", "--on-update", LOGGING_HOOK, "--wait")
    push(2, "--wait")
    release.run("hana", "rollback", "service", "--wait")
    push(3, "--canary", "@staging", "--pause", "--batch", "1", "--wait", "--require", "canaries")
    wait_until("jill to stage v3", lambda: "1 staged" in release.run("hana", "rollout", "status", "service"))


def use_agents(release: Release, url: str) -> dict[str, object]:
    """Returns the secrets that the release shows once and does not store."""
    links = admit(release, url)
    write(release.work / "hub/weights", "from the hub\n")
    hub = Hub(bytes_per_second=1e9)
    hub.add("acme/tiny", release.work / "hub")
    with (
        release.gateway("hana", "--mirror", "hf://acme/*", "--hub", hub.url),
        release.gateway("jill", "--trust", "hana") as gateway,
        release.agent("ivan"),
    ):
        fetch(f"{gateway}/acme/tiny/resolve/main/weights")
        key = publish_from_job(release, links["jobs"])
        publish_privately(release)
        pause_rollout(release)
    hub.stop()
    return {"joinLinks": links, "writerKey": key}


def rest_reads() -> list[tuple[str, str]]:
    """Callers, and the paths that they read."""
    paths = ["/artifacts/hana/secret/readers", "/artifacts/hana/build/writers"]
    paths += [f"/mirror-records?kind={kind}" for kind in ("patterns", "revision", "listing", "file")]
    for name, count in VERSIONS.items():
        parts = ["sequence", "tags", "tags/latest", "versions", *(f"versions/{n + 1}" for n in range(count))]
        paths += [f"/artifacts/hana/{name}/{part}" for part in parts]
        paths += [f"/rollouts/hana/{name}/latest{part}" for part in ("", "/subscribers", "/moves")]
    administration = ("/invitations", "/audit", "/members", "/members?group=staging", "/members/ivan")
    return [
        *(("hana", path) for path in paths),
        *(("operator", path) for path in administration),
        *((peer, "/assignments") for peer in ("ivan", "jill")),
    ]
