"""The pushed folders. Each state is a numbered generation, so any copy can be checked without asking Fileswarm."""

import functools
import random
from dataclasses import dataclass
from pathlib import Path

Files = dict[str, bytes]

MARKER = "generation.txt"
BLOCK_BYTES = 256 << 10


@functools.lru_cache(maxsize=512)
def _noise(seed: str, size: int) -> bytes:
    return random.Random(seed).randbytes(size)


def read(folder: Path) -> Files:
    return {str(path.relative_to(folder)): path.read_bytes() for path in folder.rglob("*") if not path.is_dir()}


@dataclass(frozen=True)
class Content:
    name: str
    # A watch may publish between any two saves, so each of its generations is a single save.
    changes_one_file: bool = False

    def files(self, generation: int) -> Files:
        """Some files change often and some rarely, one is renamed, and a large one changes in parts."""
        age = 0 if self.changes_one_file else generation
        files = {f"small/{n}": _noise(f"{self.name} small {n} {age // n}", 1000 * n) for n in range(1, 20)}
        files["large"] = b"".join(_noise(f"{self.name} large {n} {age // n}", BLOCK_BYTES) for n in range(1, 9))
        files[f"day-{age}/report.txt"] = self.name.encode()
        files[MARKER] = b"%d\n" % generation + _noise(f"{self.name} {generation}", BLOCK_BYTES)
        return files

    def generation_of(self, files: Files) -> int | None:
        """The generation that these files equal, if any."""
        number = files.get(MARKER, b"").partition(b"\n")[0]
        return int(number) if number.isdigit() and files == self.files(int(number)) else None

    def write(self, folder: Path, generation: int) -> None:
        old, new = read(folder), self.files(generation)
        for name in old.keys() - new.keys():
            (folder / name).unlink()
            (folder / name).parent.rmdir()
        for name, data in new.items() - old.items():
            path = folder / name
            path.parent.mkdir(parents=True, exist_ok=True)
            if self.changes_one_file:
                draft = folder.with_suffix(".draft")
                draft.write_bytes(data)
                draft.replace(path)
            else:
                path.write_bytes(data)
