"""Publishes versions that have a listing and no files, so that millions of paths need no disk."""

import base64
import json
import random
import secrets
import urllib.request
import zlib
from typing import Any

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey  # type: ignore[import-not-found]
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat  # type: ignore[import-not-found]


def base64url(raw: bytes) -> str:
    return base64.urlsafe_b64encode(raw).decode().rstrip("=")


def fields(**values: object) -> str:
    """The signed form of docs/internals/artifacts.md, for ASCII values."""
    return "".join(f"{name} {len(str(value))} {value}\n" for name, value in values.items())


class Member:
    """A newly registered machine."""

    def __init__(self, api: str, name: str) -> None:
        self.api, self.name, self.token = api, name, ""
        self.key = Ed25519PrivateKey.generate()
        challenge = self.send("POST", "challenges", purpose="register", name=name)
        self.cluster, nonce = challenge["trackerId"], challenge["nonce"]
        self.token = self.send(
            "POST",
            "peers",
            name=name,
            nonce=nonce,
            key=base64url(self.key.public_key().public_bytes(Encoding.Raw, PublicFormat.Raw)),
            signature=self.sign(f"fileswarm/1 register\n{self.cluster}\n{name}\n{nonce}\n0\n0"),
            tcpPort=0,
            udpPort=0,
        )["token"]

    def publish(self, name: str, paths: list[bytes], readers: list[str]) -> None:
        """Without readers, the artifact is public. The files get random sizes of up to 1 MiB."""
        tree, body = f"tree-{secrets.token_hex(32)}-300", f"{secrets.token_hex(32)}-1"
        header = fields(cluster=self.cluster, owner=self.name, name=name)
        version = {"number": 1, "tree": tree, "body": body, "size": 1, "files": 1}
        move = fields(tag="latest", number=1, tree=tree, counter=1)
        self.send(
            "POST",
            f"artifacts/{self.name}/{name}/versions",
            **version,
            time="2026-01-01T00:00:00Z",
            message="",
            signature=self.sign("fileswarm-version/1\n" + header + fields(**version, time=1767225600000, message="")),
            tag={"name": "latest", "counter": 1, "signature": self.sign("fileswarm-tag/1\n" + header + move)},
        )
        if readers:
            self.send("PUT", f"artifacts/{self.name}/{name}/readers", readers=readers)
        ordered = sorted(paths, key=lambda path: path.replace(b"/", b"\0"))
        listing = b"".join(b"%d %s\0" % (int(2 ** random.uniform(6, 20)), path) for path in ordered)
        self.send("PUT", f"listings/{self.name}/{name}", tree=tree, listing=base64url(zlib.compress(listing)))

    def sign(self, statement: str) -> str:
        return base64url(self.key.sign(statement.encode()))

    def send(self, method: str, route: str, **body: object) -> dict[str, Any]:
        request = urllib.request.Request(f"{self.api}/{route}", json.dumps(body).encode(), method=method)
        request.add_header("Content-Type", "application/json")
        if self.token:
            request.add_header("Authorization", f"Bearer {self.token}")
        with urllib.request.urlopen(request) as answer:
            return dict(json.loads(answer.read() or "{}"))
