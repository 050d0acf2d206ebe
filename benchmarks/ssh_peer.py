"""rsync over ssh between two hosts of a cluster. It uses none of this machine's ssh keys or settings."""

import contextlib
import shlex
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from clusters import PUBLISHER, RECEIVER, Cluster, timed
from hosts import fail

# sshd needs /run/sshd, which only its service creates. `ip netns exec` keeps this mount from the rest of the machine.
START_SERVER = 'mount -t tmpfs tmpfs /run && mkdir -m 755 /run/sshd && exec "$(command -v sshd)" -D -e -f "$0"'


def configure(folder: Path, address: str) -> None:
    """Writes new keys, and the settings of both ends."""
    for key in ("host", "client"):
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", folder / key], check=True)
    (folder / "known_hosts").write_text(f"{address} {(folder / 'host.pub').read_text()}")
    (folder / "sshd_config").write_text(f"""
        ListenAddress {address}
        HostKey "{folder}/host"
        AuthorizedKeysFile "{folder}/client.pub"
        AuthenticationMethods publickey
        PermitUserRC no
        SetEnv "HOME={folder}"
        PidFile none
        # The folder is private, but it is below one that everybody may write to.
        StrictModes no
    """)
    (folder / "ssh_config").write_text(f"""
        BatchMode yes
        IdentityAgent none
        IdentityFile "{folder}/client"
        UserKnownHostsFile "{folder}/known_hosts"
        GlobalKnownHostsFile none
    """)


@contextlib.contextmanager
def sshd(hosts: Cluster, tree: Path, *ssh_options: str) -> Iterator[Callable[[], float]]:
    """Runs sshd on the publisher's host, and yields a function that times a copy of the tree to the receiver."""
    address = hosts.network.address(PUBLISHER)
    folder = Path(tempfile.mkdtemp(dir=hosts.work, prefix="ssh."))
    configure(folder, address)
    ssh = shlex.join(["ssh", "-F", str(folder / "ssh_config"), *ssh_options])
    copy = hosts.on(RECEIVER, "rsync", "-r", "-e", ssh, f"{address}:{tree}/", hosts.rsync_copy(RECEIVER, tree))
    log = folder / "sshd.log"
    with log.open("w") as output:
        command = hosts.on(PUBLISHER, "sh", "-c", START_SERVER, folder / "sshd_config")
        server = subprocess.Popen(command, stdin=subprocess.DEVNULL, stderr=output)
    try:
        while "Server listening" not in log.read_text():
            if server.poll() is not None:
                fail(f"sshd has ended: {log.read_text()}")
            time.sleep(0.05)
        yield lambda: timed(copy, ["sync"])
    finally:
        server.terminate()
        server.wait()
