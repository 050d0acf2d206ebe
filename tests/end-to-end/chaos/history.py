"""What has happened in a run: faults, commands and violations, in the order of time."""

import json
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Any

Line = dict[str, Any]


@dataclass(frozen=True)
class Outcome:
    """A finished command with --json. Times are seconds since the run began."""

    status: int
    output: str
    start: float
    end: float

    def lines(self, kind: str) -> list[Line]:
        # A killed command can leave half a line.
        whole = (line for line in self.output.splitlines() if line.startswith("{") and line.endswith("}"))
        return [line for line in map(json.loads, whole) if line["type"] == kind]

    @property
    def result(self) -> Line:
        return self.lines("result")[-1]

    def __str__(self) -> str:
        details = [f"{error['code']}: {error['message']}" for error in self.lines("error")]
        details += [result["reference"] for result in self.lines("result") if "reference" in result]
        return ", ".join([f"status {self.status} after {self.end - self.start:.1f} s", *details])


class History:
    def __init__(self, path: Path) -> None:
        self.path = path
        self.violations: list[str] = []
        self._start = time.monotonic()

    def now(self) -> float:
        return time.monotonic() - self._start

    def record(self, event: str) -> None:
        with self.path.open("a") as file:
            file.write(f"{time.strftime('%T')} {self.now():7.2f}  {event}\n")

    def require(self, condition: bool, violation: str) -> None:
        if not condition:
            self.violate(violation)

    def violate(self, violation: str) -> None:
        if violation not in self.violations:
            self.violations.append(violation)
            self.record(f"VIOLATION: {violation}")
