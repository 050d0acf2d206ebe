"""What the benchmarks of watches and syncs share: saving a file, and timing its arrival beside Syncthing."""

import os
import shutil
import statistics
import subprocess
import time
from pathlib import Path

from clusters import PUBLISHER, RECEIVER, Cluster, report, require_same
from results import record
from syncthing_peer import FolderSettings, syncthing, wait_until

SAVED = "notes.txt"

# Longer than Syncthing's watcher delay. An earlier save would wait for a second round of its timer.
PAUSE_SECONDS = 12

# One folder paces its versions, so that it would merge most saves. With so many, each save is a version.
FOLDERS_OF_SAVES = 20


def fill(folder: Path) -> Path:
    folder.mkdir(parents=True)
    for number in range(100):
        (folder / f"{number:03}.txt").write_text(os.urandom(10_000).hex())
    return folder


def save(sources: list[Path], copies: list[Path]) -> float:
    """Seconds from the save until every copy has it."""
    text = os.urandom(2_000).hex()
    start = time.monotonic()
    for source in sources:
        (source / SAVED).write_text(text)

    def has_it(copy: Path) -> bool:
        try:
            return (copy / SAVED).read_text() == text
        except FileNotFoundError:
            return False

    wait_until(lambda: all(map(has_it, copies)), pause_seconds=0.01)
    return time.monotonic() - start


def median_save(what: str, source: Path, copies: list[Path], runs: int) -> float:
    times = []
    for run in range(runs + 1):
        time.sleep(PAUSE_SECONDS if run else 0)
        times.append(save([source], copies))
    time.sleep(1)  # the update still deletes the file that it has replaced
    require_same(source, copies[-1].resolve())
    median = statistics.median(times[1:])
    for seconds in times[1:]:
        record(what.strip(), seconds)
    report(what, f"{median:.2f} s ({min(times[1:]):.2f} to {max(times[1:]):.2f})")
    return median


def beside_syncthing(hosts: Cluster, folder: Path, ours: float, name: str, settings: FolderSettings, runs: int) -> None:
    with syncthing(hosts, folder, settings, filled=True) as peer:
        wait_until(peer.is_settled, pause_seconds=1)
        copies = [peer.copy(host) for host in hosts.receivers]
        theirs = median_save(f"  Syncthing, {name}", peer.copy(PUBLISHER), copies, runs)
    for host in peer.members:
        shutil.rmtree(peer.home(host))
    report("    ratio", f"{ours / theirs:.2f}")


def percent_at_rest(hosts: Cluster, seconds: int) -> float:
    time.sleep(seconds / 5)
    before = hosts.processor_seconds(PUBLISHER)
    time.sleep(seconds)
    return 100 * (hosts.processor_seconds(PUBLISHER) - before) / seconds


def report_growth(hosts: Cluster, folders: list[Path], copies: list[Path], saves: int) -> None:
    """Saves in all folders again and again, and reports the costs after each quarter."""

    def mib(folder: str | Path) -> str:
        usage = subprocess.run(["du", "-sk", folder], capture_output=True, check=False)  # files come and go
        return f"{int(usage.stdout.split()[0]) / 1024:.1f}"

    report("MiB of publisher, receiver and tracker", "data; peak memory; a lone save; processor time of a save")
    rounds = -(-saves // (4 * len(folders)))
    for quarter in range(1, 5):
        before = hosts.processor_seconds()
        for _ in range(rounds):
            save(folders, copies)
        cost = (hosts.processor_seconds() - before) / (rounds * len(folders))
        time.sleep(PAUSE_SECONDS)
        lone = statistics.median(save([folder], [copy]) for folder, copy in zip(folders, copies, strict=True))
        data = map(mib, (hosts.agents.home(PUBLISHER), hosts.agents.home(RECEIVER), hosts.work / "tracker"))
        memory = (str(hosts.peak_mib(host)) for host in (PUBLISHER, RECEIVER, 0))
        report(
            f"  after about {quarter * saves // 4} saves",
            f"{', '.join(data)}; {', '.join(memory)}; {lone:.2f} s; {cost:.3f} s",
        )
