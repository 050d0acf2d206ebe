"""Starts a chain of changes over the REST API, with the key and the token of its owner's home."""

import base64
import hashlib
import json
import ssl
import struct
import subprocess
import tempfile
import time
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from clusters import PUBLISHER, Cluster


def start_chain(cluster: Cluster, name: str) -> None:
    """Adds a change without edits to the publisher's artifact. Later pushes to it are changes too."""

    def on_publishers_host() -> None:
        cluster.network.enter(PUBLISHER)
        publish(Path(cluster.agents.home(PUBLISHER)), f"https://{cluster.network.address(0)}:8420/api/v1", name)

    with ThreadPoolExecutor(1) as thread:
        thread.submit(on_publishers_host).result()


def publish(home: Path, api: str, name: str) -> None:
    # The tracker is the benchmark's own, in a network of its own.
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    token = json.loads((home / "session.json").read_text())["token"]

    def call(path: str, body: object = None) -> Any:
        headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}
        request = urllib.request.Request(api + path, None if body is None else json.dumps(body).encode(), headers)
        with urllib.request.urlopen(request, context=context) as answer:
            return json.load(answer)

    def sign(domain: str, fields: dict[str, object]) -> str:
        signed = {"cluster": call("/tracker")["trackerId"], "owner": "seed", "name": name} | fields
        payload = "".join(f"{key} {len(str(value).encode())} {value}\n" for key, value in signed.items())
        with tempfile.NamedTemporaryFile("w") as file:
            print(f"{domain}\n{payload}", end="", file=file, flush=True)
            command = ["openssl", "pkeyutl", "-sign", "-rawin", "-inkey", str(home / "key"), "-in", file.name]
            return base64.urlsafe_b64encode(subprocess.check_output(command)).decode().rstrip("=")

    tag = call(f"/artifacts/seed/{name}/tags/latest")
    parent = tag["version"]
    _, root, size = parent["tree"].split("-")
    index = struct.pack(">Q", int(size)) + bytes.fromhex(root)
    change = b"FSCHANGE\1\0\6latest" + b"".join(struct.pack(">QB", parent["number"], flag) + index for flag in (0, 1))
    change += struct.pack(">IQQI", 1, 0, 0, 0)
    digest, number, seconds = hashlib.sha256(change).hexdigest(), parent["number"] + 1, int(time.time())
    tree = f"tree-{digest}-{len(change)}-change"
    version = {"number": number, "tree": tree, "body": f"{digest}-{max(1, parent['size'])}", "size": parent["size"]}
    version |= {"files": parent["files"], "time": seconds * 1000, "message": ""}
    move = {"tag": "latest", "number": number, "tree": tree, "counter": tag["counter"] + 1}
    call(
        f"/artifacts/seed/{name}/versions",
        version
        | {
            "time": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(seconds)),
            "signature": sign("fileswarm-version/1", version),
            "tag": {"name": "latest", "counter": move["counter"], "signature": sign("fileswarm-tag/1", move)},
            "change": base64.urlsafe_b64encode(change).decode(),
        },
    )
