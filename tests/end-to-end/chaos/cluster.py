"""The cluster under test: closed, on HTTPS, and with links that are slow enough for faults to hit transfers."""

from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from history import History
from hosts import Network
from nodes import Lab, Machine, Node, Tracker
from replica_set import Mongod, ReplicaSet

LINK_MBIT = 40


class Cluster:
    def __init__(self, folder: Path, launcher: Path, history: History, mongod: Path | None) -> None:
        self.history = history
        self._lab = lab = Lab(Network(1), folder, launcher, history)
        self.store = ReplicaSet([Mongod(lab, self._new_host(), mongod) for _ in range(3)]) if mongod else None
        uris = [self.store.uri] * 2 if self.store else [None]
        self.trackers = [Tracker(lab, self._new_host(), f"tracker-{n}", uri) for n, uri in enumerate(uris, 1)]
        self.publishers = [Machine(lab, self._new_host(), name) for name in ("anna", "ben")]
        self.subscribers = [Machine(lab, self._new_host(), f"web-{n}") for n in (1, 2, 3)]
        self.reader = Machine(lab, self._new_host(), "reader")
        self.by_hand = Machine(lab, self._new_host(), "by-hand")
        self.machines = [*self.publishers, *self.subscribers, self.reader, self.by_hand]
        self.nodes: list[Node] = [*(self.store.members if self.store else []), *self.trackers, *self.machines]
        self._spare_host = self._new_host()
        self._newcomers: list[Machine] = []
        self._links: list[str] = []

    def _new_host(self) -> int:
        self._lab.network.hosts += 1
        return int(self._lab.network.hosts - 1)

    def start(self) -> None:
        self._lab.network.build(LINK_MBIT, LINK_MBIT)
        self._lab.network.enter(0)
        if self.store:
            self.store.start()
        for tracker in self.trackers:
            tracker.start()
        self._links = [tracker.join_link() for tracker in self.trackers]
        # Half of the machines prefer each tracker.
        orders = [self._links, self._links[::-1]] * len(self.machines)
        with ThreadPoolExecutor() as pool:
            list(pool.map(Machine.join, self.machines, orders))

    def add_newcomer(self) -> Machine:
        """Joins a new machine. All newcomers use one host, in turn."""
        machine = Machine(self._lab, self._spare_host, f"new-{len(self._newcomers) + 1}")
        self._newcomers.append(machine)
        machine.join(self._links)
        return machine

    def close(self) -> None:
        try:
            for node in (*self.nodes, *self._newcomers):
                node.kill_all()
        finally:
            self._lab.network.close()
