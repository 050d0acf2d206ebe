"""A peer for comparisons: aria2 downloads from nginx over TLS."""

import contextlib
import subprocess
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from clusters import PUBLISHER, RECEIVER, Cluster, timed
from hosts import fail, run

CONFIG = """
user root; daemon off; worker_processes auto; pid {work}/nginx.pid; error_log stderr crit;
events {{}}
http {{
    access_log off;
    server {{
        listen {address}:443 ssl;
        ssl_protocols TLSv1.3;
        ssl_conf_command Ciphersuites TLS_AES_128_GCM_SHA256;
        ssl_certificate {work}/cert.pem;
        ssl_certificate_key {work}/key.pem;
        root {root};
    }}
}}
"""


@contextlib.contextmanager
def nginx(hosts: Cluster, folder: Path) -> Iterator[Callable[[int], float]]:
    """Serves a flat folder from the publisher's host.

    Yields a function that copies it to the receiver over a number of connections, syncs, and returns the seconds.
    """
    work, address = hosts.work, hosts.network.address(PUBLISHER)
    subject = ("-subj", "/CN=publisher", "-addext", f"subjectAltName=IP:{address}")
    files = ("-keyout", f"{work}/key.pem", "-out", f"{work}/cert.pem")
    run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", *subject, *files)
    (work / "nginx.conf").write_text(CONFIG.format(work=work, address=address, root=folder))

    def fetch(connections: int) -> float:
        options = (
            "--quiet",
            f"--no-proxy={address}",
            f"--ca-certificate={work}/cert.pem",
            f"--dir={hosts.into(RECEIVER) / folder.name}",
            "--file-allocation=falloc",
            "--force-sequential",
            "--max-concurrent-downloads=1",
            f"--max-connection-per-server={connections}",
            f"--split={connections}",
        )
        urls = (f"https://{address}/{file.name}" for file in folder.iterdir())
        return timed(hosts.on(RECEIVER, "aria2c", *options, *urls), ["sync"])

    server = subprocess.Popen(hosts.on(PUBLISHER, "nginx", "-c", work / "nginx.conf"))
    try:
        while not (work / "nginx.pid").exists():
            if server.poll() is not None:
                fail("nginx has ended")
            time.sleep(0.05)
        yield fetch
    finally:
        server.terminate()
        server.wait()
