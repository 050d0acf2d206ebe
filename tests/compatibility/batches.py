#!/usr/bin/env python3
"""Checks rollouts in batches with agents of a release that has none: batches.py CURRENT RELEASED

Each argument is a built checkout. The tracker and the owner are current. Three subscribers are released agents, and one
of them is also a gateway and a writer. The first failure ends the script with status 1 and keeps the homes and logs.
"""

import shutil
import sys
import tempfile
from contextlib import ExitStack
from pathlib import Path

from exchange import WAIT, Machine, require
from release import Release, fetch

HOOK = "echo start >>../../hooks; sleep 0.5; echo end >>../../hooks; [ ! -e ../../fail-$FILESWARM_VERSION ]"


def push(publisher: Machine, version: str, *options: str) -> None:
    source = publisher.folder / "source"
    source.mkdir(exist_ok=True)
    (source / "version").write_text(version)
    publisher.run("push", "source", "anna/app", "--snapshot", *options, *WAIT)


def roll_out(owner: Machine, fleet: list[Machine], gateway: str) -> None:
    shared, writer = owner.folder.parent, fleet[0]

    def expect(versions: str, step: str) -> None:
        running = " ".join(sorted((machine.folder / "srv/current/version").read_text() for machine in fleet))
        require(running == versions, f"the fleet runs {running} after {step}, not {versions}")
        print(f"ok: {step}", flush=True)

    push(owner, "v1", "--batch", "1")
    expect("v1 v1 v1", "batches")
    push(owner, "v2", "--batch", "1", "--pause", "--require", "canaries")
    writer.run("rollout", "status", "anna/app", "--wait", "--timeout", "1s", status=1)
    expect("v1 v1 v2", "a pause")

    (shared / "fail-v2").touch()
    owner.run("rollout", "promote", "app", *WAIT, status=1)
    require(fetch(f"{gateway}/artifacts/anna/app/latest/version") == b"v1", "the gateway serves a halted version")
    expect("v1 v1 v2", "a failure in the second batch")

    (shared / "fail-v2").unlink()
    writer.run("rollout", "retry", "anna/app", *WAIT)
    expect("v2 v2 v2", "the writer's retry")
    owner.run("rollback", "app", *WAIT)
    writer.run("rollback", "anna/app", status=1)
    expect("v1 v1 v1", "a rollback that the writer repeats")
    require("start\nstart" not in (shared / "hooks").read_text(), "two hooks ran at once")

    push(writer, "v3", "--canary", "1")
    expect("v3 v3 v3", "the writer's push")


def main() -> None:
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    work = Path(tempfile.mkdtemp(prefix="fileswarm-batches-"))
    print(f"working in {work}", flush=True)
    current, released = (Release(Path(checkout), work) for checkout in sys.argv[1:])
    owner = Machine("anna", current)
    fleet = [Machine(f"node{index}", released) for index in range(3)]
    with ExitStack() as running:
        url = running.enter_context(current.tracker())
        for machine in (owner, *fleet):
            machine.run("join", url, "--name", machine.name)
        for machine in (owner, *fleet[1:]):
            running.enter_context(machine.release.agent(machine.name))
        gateway = running.enter_context(released.gateway(fleet[0].name))
        for machine in fleet:
            machine.run("subscribe", "anna/app", "--into", "srv", "--on-update", HOOK)
        owner.run("writers", "app", "add", fleet[0].name)
        roll_out(owner, fleet, gateway)
    shutil.rmtree(work)


if __name__ == "__main__":
    main()
