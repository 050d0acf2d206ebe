"""What an artifact may look like, given everything that Fileswarm has answered so far. It does no I/O of its own."""

import math
from dataclasses import dataclass

from content import Content, Files
from history import History, Line


@dataclass
class Move:
    """An attempt to move the tag. One that is never acknowledged may or may not have taken effect."""

    generations: range  # several for a rollback, until it names its target
    start: float
    acknowledged: float = math.inf


class Model:
    def __init__(self, content: Content, history: History) -> None:
        self.content = content
        self.name = content.name
        self._history = history
        self._moves: list[Move] = []
        self._generations: dict[int, int] = {}  # by version
        self._trees: dict[int, str] = {}  # by acknowledged version

    def begin_move(self, generations: range) -> None:
        """Moves do not overlap, since an artifact has one writer."""
        self._moves.append(Move(generations, self._history.now()))

    def pushed(self, version: int, tree: str) -> None:
        self._bind(version, self._moves[-1].generations[0], "a push")
        self._trees[version] = tree
        self.moved_to(version)

    def moved_to(self, version: int) -> None:
        move = self._moves[-1]
        if (generation := self._generations.get(version)) is not None:
            move.generations = range(generation, generation + 1)
        move.acknowledged = self._history.now()

    def check_copy(self, version: int, files: Files, where: str) -> None:
        generation = self.content.generation_of(files)
        if generation is None:
            self._history.violate(f"{where} is not a whole version: {self.name}:v{version} has {sorted(files)}")
        else:
            self._bind(version, generation, where)

    def check_tag(self, version: int, start: float, end: float, where: str) -> None:
        """A read of the tag sees the last move that was acknowledged before it, or a later one."""
        settled = max(move.start for move in self._moves if move.acknowledged <= start)
        possible = (move.generations for move in self._moves if settled <= move.start <= end)
        self._history.require(
            any(self._generations.get(version) in generations for generations in possible),
            f"{where} has {self.name}:v{version}, which was not the tag's version between {start:.2f} and {end:.2f}",
        )

    def check_found(self, version: int, path: str) -> None:
        if version in self._generations:
            files = self.content.files(self._generations[version])
            self._history.require(path in files, f"a search found {path}, which {self.name}:v{version} lacks")

    def check_versions(self, listed: list[Line]) -> None:
        trees = {line["version"]: line["tree"] for line in listed}
        for version, tree in self._trees.items():
            self._history.require(trees.get(version) == tree, f"{self.name}:v{version} was acknowledged, and is lost")

    def _bind(self, version: int, generation: int, where: str) -> None:
        known = self._generations.setdefault(version, generation)
        self._history.require(
            known == generation,
            f"{self.name}:v{version} is renumbered: it was generation {known}, and {where} has {generation}",
        )
