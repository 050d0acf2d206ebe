#!/usr/bin/env python3
"""Records the compatibility fixtures of one release: record.py CHECKOUT OUTPUT

CHECKOUT is a built checkout of the release. The script runs its tracker and agents on loopback and copies what
they wrote to OUTPUT, a new folder. All keys and tokens are made for this run. Needs pymongo 4.13, as later
versions may refuse the wire version of the embedded store, and `export $(.ci/s3 start)`.

README.md describes the files. Fixtures are recorded once and never edited.
"""

import json
import random
import shutil
import stat
import sys
import time
import urllib.request
import zipfile
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import archives
import artifacts
import chains
import fleet
import folders
import history_and_links
import models
import syncs
import working_copies
from bson import json_util  # type: ignore[import-not-found]
from pymongo import MongoClient  # type: ignore[import-not-found]
from release import Release, wait_until
from s3 import Bucket

WORK = Path("/tmp/fileswarm-fixture")  # agents store absolute paths, so this name ends up in the fixtures
DOWNLOADS = ["finished.bin", "partial.bin", "paused.bin", "running.bin", "failed.bin"]
FILE_BYTES = 4096
LEASE_SECONDS = 30


def call(url: str, token: str | None, method: str, path: str, body: object = None) -> dict[str, Any]:
    """Sends one REST request and returns it together with its response."""
    headers = {"Authorization": f"Bearer {token}"} if token else {}
    data = None
    if body is not None:
        headers["Content-Type"] = "application/json"
        data = json.dumps(body).encode()
    with urllib.request.urlopen(urllib.request.Request(url + path, data, headers, method=method)) as response:
        answer = json.loads(response.read() or "null")
    return {"method": method, "path": path, "token": token, "body": body, "status": response.status, "response": answer}


def write_file(peer: str, name: str) -> str:
    file = WORK / "peers" / peer / "shared" / name
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_bytes(random.Random(name).randbytes(FILE_BYTES))
    return str(file)


def use_agents(release: Release, url: str) -> None:
    """Leaves ann with an offer, a block, unread messages and a download in every state. bob offers the files."""
    for peer in ("ann", "bob", "eve"):
        release.run(peer, "join", url, "--name", peer)
    into = WORK / "peers/ann/downloads"
    into.mkdir()
    with release.agent("ann"):
        release.run("ann", "offer", write_file("ann", "notes.txt"), "--sha1")
        release.run("ann", "setdir", str(WORK / "peers/ann/shared"))
        release.run("ann", "block", "eve")
        with release.agent("bob"):
            release.run("bob", "offer", *(write_file("bob", name) for name in DOWNLOADS), "--chunks", "4")
            release.run("bob", "message", "ann", "the files are ready")
            release.run("bob", "broadcast", "lunch at noon")
            release.run("bob", "private", "start", "ann")
            release.run("bob", "private", "say", "ann", "for your eyes only")
            release.run("ann", "get", "finished.bin", "--into", str(into), "--background")
            wait_until("the first download", (into / "finished.bin").exists)
            for name in DOWNLOADS[1:]:
                release.run("ann", "get", name, "--into", str(into), "--chunks", "0,2")
            release.run("ann", "list")
        release.run("ann", "resume", "running.bin", "paused.bin")
        release.run("ann", "pause", "paused.bin")
        release.run("ann", "get", "failed.bin", "--into", str(into), "--give-up-after", "1", status=5)


def use_rest(release: Release, url: str, peers: list[str]) -> dict[str, str]:
    """Adds a name without a key, a ban and a waiting message. Returns the tokens by name."""
    tokens = {"operator": (WORK / "tracker/operator-token").read_text().strip()}
    for name in ("carol", "mallory"):
        tokens[name] = call(url, None, "POST", "/api/v1/peers", {"name": name})["response"]["token"]
    call(url, tokens["operator"], "PUT", "/api/v1/bans/mallory")
    send_message(url, tokens)
    for peer in peers:
        release.run(peer, "register", peer)  # signs in again
        tokens[peer] = json.loads((release.home(peer) / "session.json").read_text())["token"]
    return tokens


def send_message(url: str, tokens: dict[str, str]) -> dict[str, Any]:
    return call(url, tokens["carol"], "POST", "/api/v1/messages", {"id": "first", "to": "bob", "text": "hello bob"})


def remove_fields(value: object, names: tuple[str, ...]) -> Any:
    """Returns a JSON value without the named fields, at any depth."""
    if isinstance(value, dict):
        return {name: remove_fields(field, names) for name, field in value.items() if name not in names}
    return [remove_fields(item, names) for item in value] if isinstance(value, list) else value


def record_exchanges(release: Release, url: str, tokens: dict[str, str]) -> list[dict[str, Any]]:
    """Reads the stored data through the REST API. Leaves out the fields that depend on the time or version."""
    exchanges = []

    def add(name: str, method: str, path: str, body: object = None, without: tuple[str, ...] = ()) -> Any:
        exchange = call(url, tokens[name], method, "/api/v1" + path, body)
        exchange["response"] = remove_fields(exchange["response"], without)
        exchanges.append({"caller": name} | exchange)
        return exchange["response"]

    add("ann", "GET", "/tracker", without=("serverTime", "version", "minVersion", "features"))
    add("ann", "GET", "/peers")
    add("ann", "GET", "/offers")
    add("ann", "GET", "/offers?q=notes")
    add("ann", "GET", "/blocks")
    add("bob", "GET", "/messages")
    add("operator", "GET", "/bans")
    for path in artifacts.rest_paths():
        add("finn", "GET", path)
    scenarios = (fleet, archives, models, folders, working_copies, history_and_links, syncs, chains)
    for caller, path in (read for scenario in scenarios for read in scenario.rest_reads()):
        add(caller, "GET", path, without=("outdated", "unsearched"))
    for name in (*syncs.CHAINS, *chains.CHAINS):
        owner = name.partition("/")[0]
        newest = add(owner, "GET", f"/artifacts/{name}/changes")["items"][0]["number"]
        add(owner, "GET", f"/syncs/{name}/latest", without=("silent",))
        for path in artifacts.version_paths({name: tuple(range(1, newest + 1))}):
            add(owner, "GET", path)
    exchanges.append(send_message(url, tokens))  # a repeat, which the tracker must recognize
    volatile = ("leaseUntil", "tableVersion", "credential", "credentialExpiresAt")
    add("ann", "POST", "/peers/ann/heartbeat", {}, without=volatile)
    # Only a peer with a port is listed as a holder. Nothing dials this one.
    add("ann", "PATCH", "/peers/ann", {"tcpPort": 42000}, without=("lastSeenAt",))
    for content in add("ann", "GET", "/contents")["items"]:
        holders = add("carol", "GET", f"/contents/{content['content']}/holders")["holders"]
        if not holders and set(content["names"]) & set(DOWNLOADS):
            sys.exit(f"the tracker lists no holder of {content['names']}")
    return exchanges


def dump_documents(release: Release) -> str:
    options = ["--port", "0", "--data", str(WORK / "tracker/store")]
    uri = WORK / "tracker/store/store.uri"
    with release.process("store listening on", "store", *options), MongoClient(uri.read_text().strip()) as client:
        database = client["fileswarm"]
        collections = {
            name: {"indexes": list(database[name].list_indexes()), "documents": list(database[name].find())}
            for name in sorted(database.list_collection_names())
        }
    return str(json_util.dumps(collections, json_options=json_util.CANONICAL_JSON_OPTIONS))


def copy_state(output: Path) -> None:
    """Copies only regular files. Folders, links, modes and inodes go into recording.json."""
    transient = shutil.ignore_patterns("log", "*.lock", "socket", "agent.sock", "eve")
    shutil.copytree(WORK / "tracker", output / "tracker", ignore=transient)
    peers = WORK / "peers"
    files, modified, attributes = {}, {}, {}
    for path in sorted(peers.rglob("*")):
        name, status = path.relative_to(peers), path.lstat()
        if transient(peers, list(name.parts)) and not path.match("store/history/*/log"):
            continue
        entry: dict[str, object] = {"mode": stat.filemode(status.st_mode)}
        if path.is_symlink():
            entry["target"] = str(path.readlink())
        elif path.is_file():
            is_filler = path.match(".fileswarm/spare-*")  # only reserves space, with bytes that do not compress
            files[str(name)] = bytes(status.st_size) if is_filler else path.read_bytes()
            modified[str(name)] = status.st_mtime_ns
            entry |= {"inode": status.st_ino, "changedNanos": status.st_ctime_ns}
        elif path.name == ".fileswarm-sync":  # a sync's table has the times of this folder
            entry |= {"modifiedNanos": status.st_mtime_ns, "changedNanos": status.st_ctime_ns}
        attributes[str(name)] = entry
    recording = {
        "recordedAt": datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%SZ"),
        "peersFolder": str(peers),
        "modifiedNanos": modified,
        "attributes": attributes,
    }
    write_json(output / "recording.json", recording)
    write_zip(output / "peers.zip", files)


def copy_chart_values(checkout: Path, output: Path) -> None:
    for file in checkout.glob("packaging/helm/fileswarm/values.*"):
        (output / "chart").mkdir(exist_ok=True)
        shutil.copy(file, output / "chart")


def write_zip(file: Path, entries: dict[str, bytes]) -> None:
    with zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED, compresslevel=9) as archive:
        for name, data in entries.items():
            archive.writestr(name, data)


def write_json(file: Path, value: object) -> None:
    file.write_text(json.dumps(value, separators=(",", ":")) + "\n")


def main() -> None:
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    checkout, output = Path(sys.argv[1]).resolve(), Path(sys.argv[2])
    for folder in (WORK, output):
        if folder.exists():
            sys.exit(f"{folder} exists already; remove it first")
    release = Release(checkout, WORK)
    bucket = Bucket()
    WORK.mkdir(mode=0o700)
    output.mkdir(parents=True)

    copy_chart_values(checkout, output)
    with release.tracker() as url:
        syncs.use_agents(release, url)
        chains.use_agents(release, url)
        secrets = working_copies.use_agents(release, url) | history_and_links.use_agents(release, url)
        folders.use_agents(release, url)
        models.use_agents(release, url)
        archives.use_agents(release, url, bucket)
        write_zip(output / "bucket.zip", bucket.objects())
        write_json(output / "secrets.json", secrets | fleet.use_agents(release, url))
        use_agents(release, url)
        artifacts.use_agents(release, url)
        scenarios = (syncs, chains, working_copies, history_and_links, folders, models, archives, fleet)
        peers = ["ann", "bob", *(peer for scenario in scenarios for peer in scenario.PEERS), "finn"]
        tokens = use_rest(release, url, peers)
        time.sleep(LEASE_SECONDS + 3)  # all peers are offline, so that no response depends on a lease
    copy_state(output)
    models.back_up(release, output / "tracker.backup")
    (output / "documents.json").write_text(dump_documents(release) + "\n")
    with release.tracker(int(url.rpartition(":")[2])):  # on the port that the homes know
        write_json(output / "exchanges.json", record_exchanges(release, url, tokens))
    shutil.rmtree(WORK)


if __name__ == "__main__":
    main()
