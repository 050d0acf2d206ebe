"""Runs the examples' server in a pod. A version with "test_workers" runs out of memory once the file "load" exists.

The workers share a gigabyte. Where the kernel kills only the largest process, that is the server if there is one
worker, and the supervisor if there are many.
"""

import json
import os
import runpy
import signal
import sys
import threading
import time
from pathlib import Path


def exhaust_memory(workers: int) -> None:
    while not Path("load").exists():
        time.sleep(0.1)
    for _ in range(workers - 1):
        if os.fork() == 0:
            signal.signal(signal.SIGTERM, signal.SIG_DFL)
            break
    _held = b"x" * (2**30 // workers)
    threading.Event().wait()


if __name__ == "__main__":
    config = json.loads(Path(sys.argv[1], "config.json").read_text())
    if "test_workers" in config:
        threading.Thread(target=exhaust_memory, args=[config["test_workers"]], daemon=True).start()
    runpy.run_path("/app/server.py")
