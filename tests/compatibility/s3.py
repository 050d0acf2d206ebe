"""A bucket on the server of `export $(.ci/s3 start)`. Needs curl 7.75."""

import hashlib
import os
import subprocess
import sys
import uuid
from xml.etree import ElementTree

from release import Release

KEY_ID, SECRET = "fileswarm-test", "fileswarm-test-secret"


class Bucket:
    """Creates a bucket with a random name."""

    def __init__(self) -> None:
        self.server = os.environ.get("FILESWARM_TEST_S3") or sys.exit("needs an S3 server: export $(.ci/s3 start)")
        self.name = f"compatibility-{uuid.uuid4()}"
        self.url = f"s3://{self.name}"
        self._request("PUT", "")

    def grant(self, release: Release) -> Release:
        """Returns the release with the server's settings, which keep it away from AWS."""
        return release.with_variables(
            AWS_ENDPOINT_URL_S3=self.server,
            AWS_ACCESS_KEY_ID=KEY_ID,
            AWS_SECRET_ACCESS_KEY=SECRET,
            AWS_SESSION_TOKEN="",
            AWS_EC2_METADATA_DISABLED="true",
        )

    def objects(self) -> dict[str, bytes]:
        """Reads the first 1,000 objects."""
        listing = ElementTree.fromstring(self._request("GET", ""))
        keys = [str(key.text) for key in listing.findall("{*}Contents/{*}Key")]
        return {key: self._request("GET", f"/{key}") for key in keys}

    def _request(self, method: str, path: str) -> bytes:
        signing = ["--aws-sigv4", "aws:amz:us-east-1:s3", "--user", f"{KEY_ID}:{SECRET}"]
        payload = f"x-amz-content-sha256: {hashlib.sha256().hexdigest()}"
        url = f"{self.server}/{self.name}{path}"
        return subprocess.check_output(["curl", "-fsS", "--noproxy", "*", *signing, "-H", payload, "-X", method, url])
