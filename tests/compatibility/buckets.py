#!/usr/bin/env python3
"""Checks that released agents download from an archive in a bucket: buckets.py CURRENT RELEASED

Each argument is a built checkout. Needs `export $(.ci/s3 start)` and curl 7.75. The tracker and the archives are
current. The first failure ends the script with status 1 and keeps the homes and logs.
"""

import os
import shutil
import sys
import tempfile
from pathlib import Path

from exchange import WAIT, Machine, contents, require
from release import Release
from s3 import Bucket


def main() -> None:
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    bucket = Bucket()
    work = Path(tempfile.mkdtemp(prefix="fileswarm-buckets-"))
    print(f"working in {work}", flush=True)
    current, released = (Release(Path(checkout), work) for checkout in sys.argv[1:])
    current = bucket.grant(current)
    archive = ("subscribe", "anna/*", "--archive", "--into", bucket.url, *WAIT)
    owner, node = Machine("anna", released), Machine("node", released)
    source = owner.folder / "model"
    source.mkdir()
    (source / "weights").write_bytes(os.urandom(40 << 20))
    with current.tracker() as url:
        for machine in (owner, node, Machine("vault", current), Machine("fresh", current)):
            machine.release.join(machine.name, url)
        with released.agent(owner.name), current.agent("vault"):
            owner.run("push", "model", "--snapshot")
            with (source / "weights").open("r+b") as weights:
                weights.write(b"changed")
            owner.run("push", "model", "--readers", "vault,fresh,node")
            current.run("vault", *archive)
        with current.agent("fresh"), released.agent(node.name):
            current.run("fresh", *archive)
            node.run("get", "anna/model:v1")
            node.run("get", "anna/model")
            require(contents(node.folder / "model") == contents(source), "the copy from the bucket differs")
    print("ok: a public version and its private update, from a bucket")
    shutil.rmtree(work)


if __name__ == "__main__":
    main()
