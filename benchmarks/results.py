"""Passes a benchmark's timings to the program that runs it."""

import json
import os
import subprocess
import tempfile
from pathlib import Path
from typing import NotRequired, TypedDict

VARIABLE = "BENCHMARK_RESULTS"


class Timing(TypedDict):
    seconds: float
    busy: NotRequired[float]


# Every run of each contender, by the name under which it was recorded.
Timings = dict[str, list[Timing]]


def record(name: str, seconds: float, busy: float | None = None) -> None:
    """Records one run, and the share of the processors that was busy. Does nothing outside `collect`."""
    if VARIABLE not in os.environ:
        return
    timing = Timing(seconds=round(seconds, 3))
    if busy is not None:
        timing["busy"] = round(busy, 2)
    with Path(os.environ[VARIABLE]).open("a") as out:
        print(json.dumps([name, timing]), file=out)


def collect(command: list[str]) -> Timings:
    """Runs a benchmark, and returns what it has recorded. Raises CalledProcessError if it fails."""
    timings: Timings = {}
    with tempfile.NamedTemporaryFile("r") as recorded:
        subprocess.run(command, check=True, env=os.environ | {VARIABLE: recorded.name})
        for name, timing in map(json.loads, recorded):
            timings.setdefault(name, []).append(timing)
    return timings
