"""Drives a headless Chromium by the DevTools protocol. It uses pipes, which also reach into a network namespace."""

import contextlib
import itertools
import json
import os
import subprocess
import time
from collections.abc import Iterator
from pathlib import Path
from typing import IO, Any

from hosts import fail

OPTIONS = (
    "--headless",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--no-proxy-server",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--remote-debugging-pipe",
)
TIMEOUT_SECONDS = 600


class Tab:
    def __init__(self, requests: IO[bytes], answers: IO[bytes]) -> None:
        self.requests, self.answers = requests, answers
        self.ids = itertools.count(1)
        self.session: dict[str, Any] = {}
        target = self.call("Target.createTarget", url="about:blank")
        self.session = self.call("Target.attachToTarget", flatten=True, **target)

    def call(self, method: str, **params: object) -> dict[str, Any]:
        request = {"id": next(self.ids), "method": method, "params": params, **self.session}
        self.requests.write(json.dumps(request).encode() + b"\0")
        self.requests.flush()
        while True:
            answer = json.loads(b"".join(iter(lambda: self.answers.read(1) or fail("Chromium has ended"), b"\0")))
            if answer.get("id") == request["id"]:
                return dict(answer["result"] if "result" in answer else fail(f"{method}: {answer['error']}"))

    def evaluate(self, script: str) -> dict[str, Any]:
        return dict(self.call("Runtime.evaluate", expression=script)["result"])

    def await_true(self, script: str) -> None:
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while not self.evaluate(script).get("value"):
            if time.monotonic() > deadline:
                fail(f"the page never reached {script}")
            time.sleep(0.05)

    def open(self, url: str) -> None:
        self.call("Page.navigate", url=url)
        self.await_true("location.protocol == 'http:' && document.readyState == 'complete'")

    def choose_folder(self, folder: Path) -> None:
        field = self.evaluate("document.querySelector('input[webkitdirectory]')")
        self.call("DOM.setFileInputFiles", objectId=field["objectId"], files=[str(folder)])


@contextlib.contextmanager
def chromium(command: list[str], profile: Path) -> Iterator[Tab]:
    options = [*OPTIONS, f"--user-data-dir={profile}", *(["--no-sandbox"] if os.geteuid() == 0 else [])]
    with subprocess.Popen(
        ["sh", "-c", 'exec "$@" 3<&0 4>&1 </dev/null >/dev/null 2>&1', "sh", *command, *options],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
    ) as browser:
        assert browser.stdin and browser.stdout
        try:
            yield Tab(browser.stdin, browser.stdout)
        finally:
            browser.terminate()
