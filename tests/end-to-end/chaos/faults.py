"""Kills, stops and partitions nodes at random. Several threads do so at once, so faults overlap."""

import signal
import subprocess
import threading
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import AbstractContextManager, contextmanager
from random import Random

from cluster import Cluster
from nodes import Node

# A machine that a tracker has not heard from for this long is offline.
LEASE_SECONDS = 30
# Packets for this hardware address vanish, and their sender sees no error.
NOWHERE = "02:00:00:00:00:01"


class Faults:
    def __init__(self, cluster: Cluster) -> None:
        self.counts: Counter[str] = Counter()
        self._cluster = cluster
        self._history = cluster.history
        self._push_begins = threading.Condition()
        self._may_continue = threading.Condition()
        self._lock = threading.Lock()  # also keeps signals from the ip command, which enters a node's namespace
        self._victims: set[Node] = set()
        self._cuts: Counter[tuple[Node, Node]] = Counter()
        self._healed_at: dict[Node, float] = {}

    def inject_until(self, is_over: threading.Event, random: Random) -> None:
        while not is_over.wait(random.uniform(0, 4)):
            # On a slow machine, faults at a fixed rate would leave no success to check.
            with self._may_continue:
                self._may_continue.wait(20)
            if random.random() < 0.5:  # aims at the short time between a push's steps
                with self._push_begins:
                    self._push_begins.wait(3)
            if is_over.wait(random.uniform(0, 1)):
                return
            node = self._choose_victim(random)
            kind, fault = self._choose_fault(node, random)
            seconds = LEASE_SECONDS + random.uniform(1, 6) if random.random() < 0.1 else random.uniform(0, 6)
            with self._lock:
                if node in self._victims:
                    continue
                self._victims.add(node)
                self.counts[kind] += 1
            self._history.record(f"FAULT {kind} {node.name}")
            with fault:
                is_over.wait(seconds)
            self._history.record(f"HEAL {kind} {node.name}")
            with self._lock:
                self._victims.remove(node)
                self._healed_at[node] = self._history.now()

    def announce_push(self) -> None:
        with self._push_begins:
            self._push_begins.notify()

    def allow_more(self) -> None:
        with self._may_continue:
            self._may_continue.notify_all()

    def has_spared(self, node: Node, since: float) -> bool:
        """Whether no fault has touched the node or its links since that time."""
        with self._lock:
            is_cut = any(node in link for link in +self._cuts)
            return not is_cut and node not in self._victims and self._healed_at.get(node, since) <= since

    def _choose_victim(self, random: Random) -> Node:
        cluster = self._cluster
        candidates: list[Node] = [*cluster.machines, *cluster.publishers, *cluster.trackers, cluster.trackers[0]]
        node = random.choice(candidates)
        if cluster.store and random.random() < 0.2:
            return cluster.store.primary() or node
        return node

    def _choose_fault(self, node: Node, random: Random) -> tuple[str, AbstractContextManager[None]]:
        others = [other for other in self._cluster.nodes if other is not node]
        some = random.sample(others, random.choice([len(others), len(others) // 2]))
        inbound, outbound = [(other, node) for other in some], [(node, other) for other in some]
        return random.choice(
            [
                ("kill", self._killed(node, with_commands=False)),
                ("kill-all", self._killed(node, with_commands=True)),
                ("stop", self._stopped(node)),
                ("partition", self._cut(inbound + outbound)),
                # Requests on open connections still arrive, but their answers are lost.
                ("one-way-partition", self._cut(random.choice([inbound, outbound]))),
            ]
        )

    @contextmanager
    def _killed(self, node: Node, with_commands: bool) -> Iterator[None]:
        if with_commands or (node.server and node.server.poll() is not None):  # a command has started the agent
            with self._lock:
                node.kill_all()
        else:
            node.kill_server()
        yield
        node.start()

    @contextmanager
    def _stopped(self, node: Node) -> Iterator[None]:
        with self._lock:
            node.signal_all(signal.SIGSTOP)
        yield
        node.signal_all(signal.SIGCONT)

    @contextmanager
    def _cut(self, links: Sequence[tuple[Node, Node]]) -> Iterator[None]:
        self._history.record("  drops " + " ".join(f"{source.name}>{target.name}" for source, target in links))
        with self._lock:
            for source, target in links:
                self._cuts[source, target] += 1
                _neighbour(source, "replace", target.address, "lladdr", NOWHERE, "nud", "permanent")
        yield
        with self._lock:
            for source, target in links:
                self._cuts[source, target] -= 1
                self._healed_at[source] = self._healed_at[target] = self._history.now()
                if not self._cuts[source, target]:
                    _neighbour(source, "delete", target.address)


def _neighbour(node: Node, *change: str) -> None:
    subprocess.run(["ip", "-n", node.namespace, "neighbour", *change, "dev", "eth0"], check=True)
