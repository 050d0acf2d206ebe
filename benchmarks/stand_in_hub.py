"""A stand-in for the Hugging Face hub that serves folders, with one rate limit for all of its clients."""

import contextlib
import hashlib
import json
import re
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any
from urllib.parse import unquote, urlsplit

COMMIT = "c0ffee" * 6 + "1234"
ROUTE = re.compile(r"/(?:api/models/)?([^/]+/[^/]+)(?:/(revision|tree|resolve)/[^/]+/?(.*))?")
PIECE_BYTES = 65536
BURST_SECONDS = 0.1


def describe(folder: Path, file: Path) -> dict[str, Any]:
    """The hub's entry for a file in Git LFS."""
    digest = hashlib.sha256()
    with file.open("rb") as source:
        while piece := source.read(1 << 20):
            digest.update(piece)
    size = file.stat().st_size
    lfs = {"oid": digest.hexdigest(), "size": size, "pointerSize": 134}
    return {"type": "file", "path": str(file.relative_to(folder)), "size": size, "oid": COMMIT, "lfs": lfs}


class Hub(ThreadingHTTPServer):
    """Listens on the loopback address of the calling thread's host."""

    request_queue_size = 128

    def __init__(self, bytes_per_second: float) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.bytes_per_second = bytes_per_second
        self.sent_bytes = 0
        self.requests = 0
        self.folders: dict[str, Path] = {}
        self.entries: dict[str, dict[str, dict[str, Any]]] = {}
        self.lock = threading.Lock()
        self.free_at = 0.0
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def add(self, name: str, folder: Path) -> None:
        entries = (describe(folder, file) for file in sorted(folder.rglob("*")) if file.is_file())
        self.folders[name] = folder
        self.entries[name] = {entry["path"]: entry for entry in entries}

    def pace(self, count: int) -> None:
        """Counts bytes, and waits until the line has carried them."""
        with self.lock:
            self.sent_bytes += count
            self.free_at = max(self.free_at, time.monotonic() - BURST_SECONDS) + count / self.bytes_per_second
            delay = self.free_at - time.monotonic()
        time.sleep(max(0, delay))

    def stop(self) -> None:
        self.shutdown()
        self.server_close()


class Handler(BaseHTTPRequestHandler):
    server: Hub

    def do_HEAD(self) -> None:
        self.do_GET()

    def do_GET(self) -> None:
        with self.server.lock:
            self.server.requests += 1
        route = ROUTE.fullmatch(unquote(urlsplit(self.path).path))
        if not route or route[1] not in self.server.entries:
            self.begin(404, 0, {"X-Error-Code": "RepoNotFound"})
            return
        name, operation, path = route.groups()
        entries = self.server.entries[name]
        if operation == "tree":
            self.send_json(list(entries.values()))
        elif operation != "resolve":
            self.send_json({"id": name, "sha": COMMIT, "siblings": [{"rfilename": file} for file in entries]})
        elif path in entries:
            with contextlib.suppress(ConnectionError):
                self.send_file(self.server.folders[name] / path, entries[path])
        else:
            self.begin(404, 0, {"X-Error-Code": "EntryNotFound"})

    def begin(self, status: int, length: int, headers: dict[str, str]) -> None:
        self.send_response(status)
        for name, value in {**headers, "Content-Length": str(length), "X-Repo-Commit": COMMIT}.items():
            self.send_header(name, value)
        self.end_headers()

    def send_json(self, value: object) -> None:
        body = json.dumps(value).encode()
        self.begin(200, len(body), {"Content-Type": "application/json"})
        self.send_piece(body)

    def send_file(self, file: Path, entry: dict[str, Any]) -> None:
        start, end = 0, entry["size"]
        headers = {"ETag": f'"{entry["lfs"]["oid"]}"'}
        if span := re.fullmatch(r"bytes=(\d+)-(\d*)", self.headers.get("Range", "")):
            start, end = int(span[1]), int(span[2] or end - 1) + 1
            headers["Content-Range"] = f"bytes {start}-{end - 1}/{entry['size']}"
        self.begin(206 if span else 200, end - start, headers)
        if self.command == "HEAD":
            return
        with file.open("rb") as source:
            source.seek(start)
            for offset in range(start, end, PIECE_BYTES):
                self.send_piece(source.read(min(PIECE_BYTES, end - offset)))

    def send_piece(self, piece: bytes) -> None:
        self.server.pace(len(piece))
        self.wfile.write(piece)

    def log_request(self, code: int | str = "-", size: int | str = "-") -> None:
        """Logs nothing."""
