"""Three MongoDB servers, with the default times for elections. Needs pymongo."""

import importlib
from pathlib import Path
from typing import Any

from nodes import Lab, Node, await_true

NAME = "rs0"


class Mongod(Node):
    def __init__(self, lab: Lab, host: int, program: Path) -> None:
        super().__init__(lab, host, f"mongod-{host}")
        self._program = program

    def server_command(self) -> list[str]:
        options = [f"--replSet={NAME}", f"--bind_ip={self.address}", f"--dbpath={self.folder}"]
        return [str(self._program), *options, "--nounixsocket", "--wiredTigerCacheSizeGB=0.25"]

    def ask(self, command: str, value: object = 1) -> dict[str, Any]:
        """The answer, which is empty if the server refuses or is away."""
        pymongo = importlib.import_module("pymongo")
        try:
            with pymongo.MongoClient(self.address, directConnection=True, timeoutMS=1000) as client:
                return dict(client.admin.command(command, value))
        except pymongo.errors.PyMongoError:
            return {}


class ReplicaSet:
    def __init__(self, members: list[Mongod]) -> None:
        self.members = members
        self.uri = f"mongodb://{','.join(member.address for member in members)}/fileswarm?replicaSet={NAME}"

    def start(self) -> None:
        for member in self.members:
            member.start()
        first = self.members[0]
        config = {"_id": NAME, "members": [{"_id": n, "host": one.address} for n, one in enumerate(self.members)]}
        await_true("the set forms", lambda: "setName" in first.ask("hello") or first.ask("replSetInitiate", config))
        await_true("a primary is elected", self.primary)

    def primary(self) -> Mongod | None:
        return next((member for member in self.members if member.ask("hello").get("isWritablePrimary")), None)
