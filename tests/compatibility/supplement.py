#!/usr/bin/env python3
"""Records the rare states that record.py does not reach: supplement.py CHECKOUT OUTPUT

CHECKOUT is a built checkout of the release, or the bin folder of its package. The script runs a cluster of its own on
loopback. It needs Linux, pymongo 4.13, and /dev/shm on another disk than /tmp.

abe   owns most artifacts. His history had no room for the first film, and he has pushed a file that was mapped.
bea   has updated the film with her home on another disk, so the first one is on a shelf.
cleo  syncs a desk that is full of obstacles, and an album that holds a deletion. She was told that abe pushed it.
      Her agent was killed while it hashed the draft and published the deletion of the memo.
dan   has a watch with a stand-in for an open log. His agent was killed while it published a large snapshot.
emil  has a part of an atlas, with its edges. His agent was killed while it updated a letter.
gil   has edited a kept version of a site, and was killed as the canary of the next one.

The tracker was then restored. Since that, abe has confirmed his readers, ida was removed, and fay has claimed a host.
hal's job has proved a writer key, and was killed before it could sign out.
"""

import fcntl
import json
import mmap
import os
import re
import shutil
import signal
import socket
import socketserver
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import Any

from artifacts import CHUNK_BYTES, version_paths, write
from record import LEASE_SECONDS, WORK, call, copy_state, dump_documents, remove_fields, write_json
from release import Release, wait_until
from syncs import await_sync, await_text

PEERS = ("abe", "bea", "cleo", "dan", "emil", "fay", "gil", "hal", "ida")
CHAINS = ("abe/desk", "cleo/album")
ARTIFACTS = ("abe/reel", "dan/logbook", "dan/dump", "abe/atlas", "abe/letter", "abe/site")
OPERATOR = ("--token-file", str(WORK / "tracker/operator-token"))
LARGE_BYTES = 17 << 20  # a shelf and an unflushed snapshot need 16 MiB
WAITING_HOOK = "while test -e hold; do touch held; sleep 1; done"


class Relay(socketserver.ThreadingTCPServer):
    """Passes an agent's connections on to the tracker, and can keep back the answer to a new version."""

    daemon_threads = True

    def __init__(self, tracker: str) -> None:
        super().__init__(("127.0.0.1", 0), socketserver.BaseRequestHandler)
        self.url = f"http://127.0.0.1:{self.server_address[1]}"
        self.tracker_port = port_of(tracker)
        self.is_armed = False
        self.has_kept_answer = False
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def finish_request(self, request: Any, _address: Any) -> None:
        publishes = threading.Event()

        def pass_answers(tracker: socket.socket) -> None:
            with suppress(OSError):
                while data := tracker.recv(1 << 16):
                    if publishes.is_set():
                        self.has_kept_answer = True
                        return
                    request.sendall(data)
                request.shutdown(socket.SHUT_RDWR)

        with suppress(OSError), socket.create_connection(("127.0.0.1", self.tracker_port)) as tracker:
            threading.Thread(target=pass_answers, args=(tracker,), daemon=True).start()
            while data := request.recv(1 << 16):
                if self.is_armed and re.match(rb"POST \S+/versions\b", data):
                    publishes.set()
                tracker.sendall(data)
            tracker.shutdown(socket.SHUT_RDWR)


def port_of(url: str) -> int:
    return int(url.rpartition(":")[2])


@contextmanager
def killed_agent(release: Release, peer: str) -> Iterator[None]:
    command = ("--home", str(release.home(peer)), "peer", peer, "--bind", "127.0.0.1")
    with release.process("is online", *command, end=signal.SIGKILL):
        yield


@contextmanager
def leased(file: Path, kind: int) -> Iterator[None]:
    """Another process that opens the file waits until the block ends, or for 45 s. F_RDLCK stops only a writer."""
    signal.signal(signal.SIGIO, signal.SIG_IGN)
    with file.open() as held:
        fcntl.fcntl(held, fcntl.F_SETLEASE, kind)
        yield


def configure(release: Release, peer: str, line: str) -> None:
    with (release.home(peer) / "config.toml").open("a") as settings:
        settings.write(line + "\n")


def await_stored(release: Release, peer: str, pattern: str, *texts: str) -> None:
    """Waits for files of the home that have these texts. The keys of an MVStore are plain text."""

    def is_stored() -> bool:
        files = [file.read_bytes() for file in release.home(peer).glob(pattern)]
        return bool(files) and all(any(text.encode() in file for file in files) for text in texts)

    wait_until(f"{pattern} with {texts} in the home of {peer}", is_stored)


def shelve_film(release: Release) -> None:
    reel, home = release.folder("abe") / "reel", release.home("bea")
    write(reel / "film", "film 1\n", LARGE_BYTES)
    write(reel / "scores.bin", "scores 1\n")
    release.run("abe", "push", "reel")
    with tempfile.TemporaryDirectory(dir="/dev/shm") as other_disk:
        home.symlink_to(elsewhere := shutil.move(home, other_disk))
        with release.agent("bea"):
            release.run("bea", "get", "abe/reel")
            write(reel / "film", "film 2\n")
            with (reel / "scores.bin").open("r+b") as scores, mmap.mmap(scores.fileno(), 0):
                release.run("abe", "push", "reel", "--allow", "deletion")
            release.run("bea", "get", "abe/reel")
        home.unlink()
        shutil.move(elsewhere, home)
    await_stored(release, "bea", "store/history/*/log", '"shelf"')
    await_stored(release, "abe", "store/history/*/log", '"evicted"')
    await_stored(release, "abe", "store/trees/*/mapped")


def hold_deletion(release: Release) -> None:
    """The photo exceeds cleo's history, and abe deletes it in a folder that is not synced."""
    write(release.folder("cleo") / "album/photo", "photo 1\n", 5 * CHUNK_BYTES)
    write(release.folder("cleo") / "album/caption", "caption 1\n")
    release.run("cleo", "sync", "album", "--with", "abe")
    release.run("abe", "get", "cleo/album")
    (release.folder("abe") / "album/photo").unlink()
    release.run("abe", "push", "album", "cleo/album", "--allow", "deletion")
    await_sync(release, "cleo", "album", "held")
    release.run("cleo", "inbox")  # asks for writers' pushes
    await_stored(release, "cleo", "store/catalogue.mv", "writer-push-told/album")


def obstruct_desk(release: Release) -> None:
    abe, cleo = (release.folder(peer) / "desk" for peer in ("abe", "cleo"))
    for name in ("Readme", "draft", "memo", "dropped/file", "replaced/file"):
        write(abe / name, f"{name} 1\n")
    write(abe / ".fileswarmignore", "*.local\n*.old\n")
    release.run("abe", "sync", "desk", "--with", "cleo")
    release.run("cleo", "sync", "desk", "abe/desk", "--wait")
    for name in ("dropped/notes.local", "replaced/notes.local", "notes.old"):
        write(cleo / name, "only for cleo\n")
    write(cleo / "README", "Readme 1\n")  # the same text, for a test on a disk that ignores case
    os.mkfifo(cleo / "pipe")
    (cleo / "outside").symlink_to("../album")
    await_stored(release, "cleo", "store/syncs/*/table.mv", "rSPECIAL:", "rLINK_LEADS_OUTSIDE:", "rIMPOSSIBLE_NAME:")
    write(abe / ".fileswarmignore", "*.local\n")
    for name in ("dropped", "replaced"):
        shutil.rmtree(abe / name)
    write(abe / "replaced", "a file in place of a folder\n")
    write(abe / "pipe/file", "a folder in place of a pipe\n")
    reasons = ("rWAS_IGNORED:", "rLEFT_OVER:", "rIGNORED_FILES_IN_THE_WAY:", "rDEPENDS:pipe/file")
    await_stored(release, "cleo", "store/syncs/*/table.mv", *reasons)


def kill_sync(release: Release, url: str) -> None:
    desk, draft = release.folder("cleo") / "desk", release.folder("cleo") / "draft"
    with Relay(url) as relay, ExitStack() as until_killed:
        relayed = release.with_variables(FILESWARM_TRACKER=relay.url)
        with killed_agent(relayed, "cleo"):
            hold_deletion(relayed)
            obstruct_desk(relayed)
            write(desk / "minutes", "minutes by cleo\n")
            await_text(release.folder("abe") / "desk/minutes", "minutes by cleo\n")
            print("still being written", file=until_killed.enter_context((desk / "report").open("w")), flush=True)
            await_stored(release, "cleo", "store/syncs/*/table.mv", "rUNFINISHED:report")
            write(draft, "draft by cleo\n")
            until_killed.enter_context(leased(draft, fcntl.F_WRLCK))
            draft.rename(desk / "draft")
            await_stored(release, "cleo", "store/syncs/*/table.mv", "udraft")
            relay.is_armed = True
            (desk / "memo").unlink()
            wait_until("the deletion to be published", lambda: relay.has_kept_answer)
        relay.shutdown()
    wait_until("abe to take the deletion", lambda: not (release.folder("abe") / "desk/memo").exists())


def kill_push(release: Release, url: str) -> None:
    logbook = release.folder("dan") / "logbook"
    for name in ("entries", "title"):
        write(logbook / name, f"{name} 1\n")
    write(release.folder("dan") / "dump/data", "dump 1\n", LARGE_BYTES)
    with Relay(url) as relay, ExitStack() as until_killed:
        relayed = release.with_variables(FILESWARM_TRACKER=relay.url)
        with killed_agent(relayed, "dan"):
            relayed.run("dan", "push", "logbook", "--watch")
            relayed.run("dan", "writers", "logbook", "add", "abe")
            print("entries 2", file=until_killed.enter_context((logbook / "entries").open("a")), flush=True)
            write(logbook / "title", "title 2\n")
            await_stored(release, "dan", "store/trees/*/copy.json", '"version":2')
            await_stored(release, "dan", "store/trees/*/stand-ins/*", "entries 1")
            relay.is_armed = True
            push = ("--home", str(release.home("dan")), "push", str(release.folder("dan") / "dump"), "--snapshot")
            until_killed.enter_context(relayed.process("", *push, end=signal.SIGKILL))
            wait_until("the snapshot to be published", lambda: relay.has_kept_answer)
        relay.shutdown()
    for name in ("pending.json", "unflushed"):
        await_stored(release, "dan", f"store/trees/*/{name}")


def kill_update(release: Release) -> None:
    """The update has displaced the letter, and waits to record it in history's log."""
    abe, letter = release.folder("abe"), release.folder("emil") / "letter/text"
    for name in ("east", "west"):
        write(abe / "atlas" / name, f"{name} 1\n", 9 * CHUNK_BYTES // 2)
    write(abe / "letter/text", "letter 1\n")
    for name in ("atlas", "letter"):
        release.run("abe", "push", name)
    with ExitStack() as until_killed, killed_agent(release, "emil"):
        release.run("emil", "get", "abe/atlas", "--include", "east")
        await_stored(release, "emil", "store/trees/*/edges/*")
        release.run("emil", "get", "abe/letter")
        write(abe / "letter/text", "letter 2\n")
        release.run("abe", "push", "letter")
        until_killed.enter_context(leased(release.home("emil") / "store/history/abe+letter/log", fcntl.F_RDLCK))
        get = ("--home", str(release.home("emil")), "get", "abe/letter", "--into", str(release.folder("emil")))
        until_killed.enter_context(release.process("", *get, end=signal.SIGKILL))
        await_text(letter, "letter 2\n")
    await_stored(release, "emil", "store/displaced/*")


def kill_canary(release: Release) -> None:
    srv = release.folder("gil") / "srv"

    def push(version: int, *options: str) -> None:
        write(release.folder("abe") / "site/page", f"page {version}\n")
        release.run("abe", "push", "site", "--snapshot", *options)

    push(1)
    with killed_agent(release, "gil"):
        release.run("gil", "subscribe", "abe/site", "--into", "srv", "--on-update", WAITING_HOOK, "--wait")
        kept = (srv / "current/page").resolve()
        push(2, "--wait")
        kept.chmod(0o644)
        kept.write_text("page by gil\n")
        release.run("abe", "rollback", "site", "--wait")
        await_text(next(srv.glob(".fileswarm/edited/*/page")), "page by gil\n")
        (srv / "hold").touch()
        push(3, "--canary", "1")
        wait_until("the hook to wait", (srv / "held").exists)
    (srv / "hold").unlink()


def restore_tracker(release: Release) -> None:
    data, backup = WORK / "tracker", WORK / "tracker.backup"
    command = [str(release.launcher), "tracker", "--data", str(data)]
    subprocess.run([*command, "--backup", str(backup)], env=release.environment, check=True)
    shutil.rmtree(data)
    subprocess.run([*command, "--restore", str(backup)], env=release.environment, check=True)


def use_agents(release: Release, url: str) -> None:
    for peer in PEERS:
        release.join(peer, url)
    for peer in ("abe", "cleo"):
        configure(release, peer, 'history-size = "1MiB"')
    with release.agent("abe"):
        kill_canary(release)
        shelve_film(release)
        kill_update(release)
        kill_push(release, url)
        kill_sync(release, url)
        write(release.folder("abe") / "secret/plan", "for fay only\n")
        release.run("abe", "push", "secret", "--readers", "fay")


def use_restored_tracker(release: Release, url: str) -> None:
    release.run("abe", "admin", "remove", "ida", *OPERATOR)
    release.run("abe", "readers", "secret", "confirm")
    key = release.run("abe", "writers", "secret", "add", "ci", "--new-key").strip()
    get = ("--home", str(release.home("hal")), "get", "abe/secret", "--into", str(WORK))  # waits, as abe is offline
    journal = WORK / "tracker/store/store.journal"
    with release.with_variables(FILESWARM_WRITER_KEY=key).process("", *get, end=signal.SIGKILL):
        wait_until("the job's proof", lambda: b"WriterKeys$Proved" in journal.read_bytes())
    release.run("abe", "register", "abe")  # signs in again
    configure(release, "fay", 'host = "localhost"')
    with release.agent("fay"):
        wait_until("fay's host", lambda: "localhost" in str(read(url, "abe", "/peers/fay")))
    wait_until("the canary to be stuck", lambda: read(url, "abe", "/rollouts/abe/site/latest")["response"]["stuck"])
    time.sleep(LEASE_SECONDS + 3)  # all peers are offline, so that no response depends on a lease


def read(url: str, caller: str, path: str) -> dict[str, Any]:
    if caller == "operator":
        token = (WORK / "tracker/operator-token").read_text().strip()
    else:
        token = json.loads((WORK / "peers" / caller / "home/session.json").read_text())["token"]
    return {"caller": caller} | call(url, token, "GET", "/api/v1" + path)


def record_exchanges(url: str) -> list[dict[str, Any]]:
    paths = ["/peers", "/artifacts/abe/secret/readers"]
    paths += [f"/artifacts/{name}/writers" for name in (*CHAINS, "dan/logbook", "abe/secret")]
    paths += [f"/artifacts/{name}/{part}" for name in CHAINS for part in ("changes", "readers")]
    for name in (*CHAINS, *ARTIFACTS):
        versions = read(url, "abe", f"/artifacts/{name}/versions")["response"]["items"]
        paths += version_paths({name: tuple(version["number"] for version in versions)})
    reads = [*(("abe", path) for path in paths), ("operator", "/bans"), ("hal", "/artifacts/abe/secret/versions/1")]
    return [remove_fields(read(url, caller, path), ("outdated",)) for caller, path in reads]


def main() -> None:
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    output = Path(sys.argv[2])
    for folder in (WORK, output):
        if folder.exists():
            sys.exit(f"{folder} exists already; remove it first")
    release = Release(Path(sys.argv[1]), WORK)
    WORK.mkdir(mode=0o700)

    with release.tracker() as url:
        use_agents(release, url)
    restore_tracker(release)
    with release.tracker(port_of(url)):
        use_restored_tracker(release, url)
    output.mkdir(parents=True)
    copy_state(output)
    (output / "documents.json").write_text(dump_documents(release) + "\n")
    with release.tracker(port_of(url)):
        write_json(output / "exchanges.json", record_exchanges(url))
    shutil.rmtree(WORK)


if __name__ == "__main__":
    main()
