"""A minimal WebDriver client for headless Chromium, so that taking screenshots needs no Python package."""

import base64
import json
import re
import subprocess
import time
import urllib.request
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

ARGUMENTS = [
    "--headless",
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--disable-lcd-text",
    "--hide-scrollbars",
    "--force-prefers-reduced-motion",
]
TIMEOUT_SECONDS = 180


class Tab:
    """The one tab of a browser session."""

    def __init__(self, session_url: str) -> None:
        self.session_url = session_url

    def open(self, url: str) -> None:
        post(f"{self.session_url}/url", {"url": url})

    def evaluate(self, expression: str) -> Any:
        return post(f"{self.session_url}/execute/sync", {"script": f"return {expression}", "args": []})

    def wait_until(self, expression: str) -> None:
        """Waits until a JavaScript expression is true."""
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while not self.evaluate(f"Boolean({expression})"):
            if time.monotonic() > deadline:
                text = self.evaluate("document.body.innerText")
                raise TimeoutError(f"still false: {expression}\nThe page says:\n{text}")
            time.sleep(0.2)

    def emulate(self, width: int, height: int, theme: str) -> None:
        metrics = {"width": width, "height": height, "deviceScaleFactor": 1, "mobile": False}
        self._devtools("Emulation.setDeviceMetricsOverride", metrics)
        self._devtools("Emulation.setEmulatedMedia", {"features": [{"name": "prefers-color-scheme", "value": theme}]})

    def screenshot(self, file: Path) -> None:
        file.write_bytes(base64.b64decode(self._devtools("Page.captureScreenshot", {})["data"]))

    def _devtools(self, command: str, parameters: dict[str, Any]) -> Any:
        return post(f"{self.session_url}/goog/cdp/execute", {"cmd": command, "params": parameters})


@contextmanager
def open_tab() -> Iterator[Tab]:
    """Starts chromedriver and a browser, and ends both afterwards."""
    with subprocess.Popen(["chromedriver", "--port=0"], stdout=subprocess.PIPE, text=True) as driver:
        try:
            started = (re.search(r"successfully on port (\d+)", line) for line in driver.stdout or [])
            sessions = f"http://127.0.0.1:{next(filter(None, started))[1]}/session"
            capabilities = {"alwaysMatch": {"goog:chromeOptions": {"args": ARGUMENTS}}}
            session = f"{sessions}/{post(sessions, {'capabilities': capabilities})['sessionId']}"
            try:
                yield Tab(session)
            finally:
                urllib.request.urlopen(urllib.request.Request(session, method="DELETE")).close()
        finally:
            driver.terminate()


def post(url: str, body: dict[str, Any]) -> Any:
    request = urllib.request.Request(url, json.dumps(body).encode(), {"Content-Type": "application/json"})
    with urllib.request.urlopen(request, timeout=TIMEOUT_SECONDS) as response:
        return json.load(response)["value"]
