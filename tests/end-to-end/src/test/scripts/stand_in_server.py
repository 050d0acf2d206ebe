"""Stands in for a model server. Like llama-server, it maps its weights once, and answers 503 while it loads.

Usage: stand_in_server.py MODEL PORT

MODEL is a JSON file with the "answer" to every question. With "unruly", the server ignores SIGTERM, forks workers and
floods its output. A server that starts while a process of an earlier one is alive creates the file "overlap".
It does not listen while its working folder, or the one above, has the file "hold".
"""

import fcntl
import json
import mmap
import os
import signal
import sys
import threading
import time
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

LOAD_SECONDS = 0.5
ANSWER_SECONDS = 0.05
WORKER_SECONDS = 600


def claim_device() -> None:
    """Takes a lock that workers inherit, as they would share a GPU."""
    try:
        fcntl.flock(os.open("device", os.O_CREAT | os.O_RDWR), fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        Path("overlap").touch()
        sys.exit("another server has the device")


def fork_worker(*, as_daemon: bool) -> None:
    if os.fork() != 0:
        return
    if as_daemon:
        os.setsid()
        if os.fork() != 0:
            os._exit(0)
    time.sleep(WORKER_SECONDS)
    os._exit(0)


def flood() -> None:
    while True:
        print("noise " * 1000, file=sys.stderr)
        time.sleep(0.01)


def misbehave() -> None:
    signal.signal(signal.SIGTERM, signal.SIG_IGN)
    fork_worker(as_daemon=False)
    fork_worker(as_daemon=True)
    print("x" * (64 << 20), flush=True)
    threading.Thread(target=flood, daemon=True).start()


def serve(port: int, answer: str) -> None:
    loaded_at = time.monotonic() + LOAD_SECONDS

    class Handler(BaseHTTPRequestHandler):
        wbufsize = -1  # One write for each response, so that a signal cannot cut it in two.

        def do_POST(self) -> None:
            self.rfile.read(int(self.headers["Content-Length"]))
            if time.monotonic() < loaded_at:
                self.send_error(HTTPStatus.SERVICE_UNAVAILABLE)
                return
            time.sleep(ANSWER_SECONDS)
            self.send_response(HTTPStatus.OK)
            self.end_headers()
            self.wfile.write(json.dumps({"object": "text_completion", "choices": [{"text": answer}]}).encode())

    ThreadingHTTPServer(("127.0.0.1", port), Handler).serve_forever()


def main() -> None:
    claim_device()
    while Path("hold").exists() or Path("../hold").exists():
        time.sleep(0.05)
    with open(sys.argv[1], "rb") as file, mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ) as weights:
        model = json.load(weights)
        if model.get("unruly"):
            misbehave()
        serve(int(sys.argv[2]), model["answer"])


if __name__ == "__main__":
    main()
