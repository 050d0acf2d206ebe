"""The part of a recording with patches, supervised servers, pins, key successions and backups.

pia publishes weights and an engine. quin has the first weights, and runs the engine with `subscribe --run`. ravi has
the engine in an attachable folder, whose `attach --run` was killed. sam has a pin, and a subscription with a check.
rita has replaced her key. sam has followed that change, and tess has been offline since before it.
"""

import json
import random
import shutil
import signal
import subprocess
import sys
from contextlib import ExitStack
from pathlib import Path

from artifacts import version_paths, write
from release import Release, fetch, wait_until

PEERS = ("pia", "quin", "ravi", "rita", "sam", "tess")
VERSIONS = {"pia/weights": (1, 2), "pia/engine": (1, 2), "rita/journal": (1, 3)}
SERVER = 'echo "$FILESWARM_VERSION" >> starts; trap "rm up; exit" TERM; touch up; sleep 600 & wait'
SERVING = ("--run", SERVER, "--check", "test -e up")
CHECK = "grep -q engine current/config"
BLOCK_BYTES = 16 << 10

# By file: its size, the bytes of a value, and the distance between changed values. A patch needs 8 MiB of such files.
TENSORS = {"bytes": (6 << 20, 1, 1000), "shorts": (1 << 20, 2, 7), "ints": (1 << 20, 4, 1)}


def write_weights(folder: Path, is_trained: bool) -> None:
    """The blocks repeat a short pattern, so that they take little room in peers.zip. Their numbers tell them apart."""
    folder.mkdir(exist_ok=True)
    for name, (size, width, distance) in TENSORS.items():
        pattern = random.Random(name).randbytes(256) * (BLOCK_BYTES // 256)
        weights = bytearray().join(block.to_bytes(4, "little") + pattern[4:] for block in range(size // BLOCK_BYTES))
        for at in range(0, size, width * distance) if is_trained else ():
            value = int.from_bytes(weights[at : at + width], "little") - (0x12345678 >> (32 - 8 * width))
            weights[at : at + width] = (value % 256**width).to_bytes(width, "little")
        (folder / name).write_bytes(weights)


def publish_patch(release: Release) -> None:
    """Leaves v2 and its patch at pia, and v1 at quin. Other copies are removed, since each has 8 MiB."""
    source = release.folder("pia") / "weights"
    write_weights(source, is_trained=False)
    release.run("pia", "push", "weights", "weights", "--snapshot")
    release.run("quin", "get", "pia/weights")
    write_weights(source, is_trained=True)
    pushed = release.run("pia", "push", "weights", "weights", "--snapshot", "--json")
    if "patch" not in json.loads(pushed.splitlines()[-1]):
        sys.exit(f"the second version of the weights has no patch: {pushed}")
    release.run("pia", "withdraw", "--force", "pia/weights:v1")
    shutil.rmtree(source)


def supervise_servers(release: Release) -> None:
    """Leaves both servers' folders live at v2. quin's supervisor has stopped, and ravi's was killed."""

    def push(version: int, *options: str) -> None:
        write(release.folder("pia") / "engine/config", f"engine {version}\n")
        release.run("pia", "push", "engine", "engine", "--snapshot", *options)

    push(1)
    quin, ravi = release.folder("quin"), release.folder("ravi")
    subscribe = ("--home", str(release.home("quin")), "subscribe", "pia/engine", "--into", str(quin / "srv"))
    attach = ("--home", str(ravi / "pod/home"), "attach", str(ravi / "srv"), "--link", str(ravi / "pod/current"))
    (ravi / "pod").mkdir()
    with ExitStack() as sidecar, release.agent("ravi"), release.process("v1 is healthy", *subscribe, *SERVING):
        release.run("ravi", "subscribe", "pia/engine", "--into", "srv", "--attachable", "--wait")
        sidecar.enter_context(release.process("v1 is healthy", *attach, "--name", "pod", *SERVING, end=signal.SIGKILL))
        push(2, "--canary", "1", "--soak", "1s", "--wait")
    wait_until("the watchdog to end the server", lambda: not (ravi / "pod/up").exists())


def replace_key(release: Release, url: str) -> None:
    """The former key has signed v1 and the disowned v2, and the new key v3. rita/former keeps what the change ends."""
    rita = release.folder("rita")

    def push(version: int) -> None:
        write(rita / "journal/entry", f"journal {version}\n")
        release.run("rita", "push", "journal", "journal", "--snapshot")

    with release.agent("rita"):
        push(1)
        release.run("sam", "subscribe", "rita/journal:v1", "--into", "srv", "--wait")
        with release.agent("tess"):
            release.run("tess", "get", "rita/journal")
        push(2)
        token = json.loads((rita / "home/session.json").read_text())["token"]
        write(rita / "former/v2.json", fetch(f"{url}/api/v1/artifacts/rita/journal/versions/2", token).decode())
    for name in ("key", "session.json"):
        shutil.copy(rita / "home" / name, rita / "former")
    shutil.rmtree(rita / "home")
    operator = ("--token-file", str(release.work / "tracker/operator-token"))
    link = release.run("sam", "admin", "invite", "--replace", "rita", *operator).strip()
    release.join("rita", link, "--former-key", "former/key", "--disown", "journal:v2", "--yes")
    with release.agent("rita"):
        push(3)
        release.run("sam", "get", "rita/journal")


def use_agents(release: Release, url: str) -> None:
    for peer in PEERS:
        release.join(peer, url)
    with release.agent("pia"):
        with release.agent("quin"):
            publish_patch(release)
        supervise_servers(release)
        with release.agent("sam"):
            release.run("sam", "subscribe", "pia/engine", "--into", "checked", "--check", CHECK, "--wait")
            replace_key(release, url)


def back_up(release: Release, file: Path) -> None:
    """Backs up a copy of the stopped tracker's folder. The copy gains a TLS key, which a tracker on loopback lacks."""
    data = release.work / "backed-up"
    shutil.copytree(release.work / "tracker", data)
    # The tracker's own certificate would list this machine's names and addresses.
    request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 3650 -subj /CN=localhost"
    files = ("-out", "certificate.pem", "-keyout", "private-key.pem")
    subprocess.run(["openssl", *request.split(), *files], cwd=data, umask=0o077, capture_output=True, check=True)
    subprocess.run([release.launcher, "tracker", "--data", data, "--backup", file], env=release.environment, check=True)


def rest_reads() -> list[tuple[str, str]]:
    """Callers, and the paths that they read."""
    paths = ["/peers/rita/successions", *version_paths(VERSIONS)]
    return [*(("pia", path) for path in paths), *((peer, "/assignments") for peer in ("quin", "ravi", "sam"))]
