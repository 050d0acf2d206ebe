#!/usr/bin/env python3
"""Checks that released agents download from an archive in a bucket: buckets.py CURRENT RELEASED

Each argument is a built checkout. Needs `export $(.ci/s3 start)` and curl 7.75. The tracker and the archives are
current. The first failure ends the script with status 1 and keeps the homes and logs.
"""

import hashlib
import os
import shutil
import subprocess
import sys
import tempfile
import uuid
from pathlib import Path

from exchange import WAIT, Machine, contents, require
from release import Release

KEY_ID, SECRET = "fileswarm-test", "fileswarm-test-secret"


def create_bucket(server: str) -> str:
    name = f"exchange-{uuid.uuid4()}"
    signing = ["--aws-sigv4", "aws:amz:us-east-1:s3", "--user", f"{KEY_ID}:{SECRET}"]
    payload = f"x-amz-content-sha256: {hashlib.sha256().hexdigest()}"
    subprocess.run(["curl", "-fsS", "--noproxy", "*", *signing, "-H", payload, "-XPUT", f"{server}/{name}"], check=True)
    return f"s3://{name}"


def main() -> None:
    server = os.environ.get("FILESWARM_TEST_S3")
    if len(sys.argv) != 3 or not server:
        sys.exit(__doc__)
    work = Path(tempfile.mkdtemp(prefix="fileswarm-buckets-"))
    print(f"working in {work}", flush=True)
    current, released = (Release(Path(checkout), work) for checkout in sys.argv[1:])
    current = current.with_variables(
        AWS_ENDPOINT_URL_S3=server,
        AWS_ACCESS_KEY_ID=KEY_ID,
        AWS_SECRET_ACCESS_KEY=SECRET,
        AWS_SESSION_TOKEN="",
        AWS_EC2_METADATA_DISABLED="true",
    )
    archive = ("subscribe", "anna/*", "--archive", "--into", create_bucket(server), *WAIT)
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
