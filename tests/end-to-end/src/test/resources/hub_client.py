"""Downloads through the gateway at HF_ENDPOINT, and prints one line for each result. Run by HuggingFaceTest."""

import sys
from collections.abc import Callable
from pathlib import Path

from huggingface_hub import hf_hub_download, list_repo_refs, snapshot_download, try_to_load_from_cache
from huggingface_hub.errors import HfHubHTTPError


def show(label: str, folder: str) -> None:
    root = Path(folder)
    files = sorted(f"{path.relative_to(root)}={path.read_text()}" for path in root.rglob("*") if path.is_file())
    print(f"{label}: {', '.join(files)}")


def show_error(label: str, call: Callable[[], object]) -> None:
    try:
        call()
    except HfHubHTTPError as error:
        print(f"{label}: {type(error).__name__} {error.server_message}")


def main(owner: str, commit: str) -> None:
    show("latest", snapshot_download(f"{owner}/model"))
    show("v1", snapshot_download(f"{owner}/model", revision="v1"))
    print("tags:", [tag.name for tag in list_repo_refs(f"{owner}/model").tags])

    data_set = snapshot_download("org/set", repo_type="dataset")
    show(f"data set at {Path(data_set).name}", data_set)

    show("part", snapshot_download("part"))
    pinned = snapshot_download("part", revision=commit, allow_patterns="*.json")
    show(f"part at {Path(pinned).name}", pinned)
    show_error("left out", lambda: hf_hub_download("part", "onnx/a b.bin", revision=commit))
    print("cached as missing:", try_to_load_from_cache("part", "onnx/a b.bin", revision=commit) is not None)

    show("mirrored model", snapshot_download("lab/model"))
    show("mirrored data set", snapshot_download("lab/set", repo_type="dataset"))
    show_error("gated", lambda: snapshot_download("lab/gated"))

    show_error("repository", lambda: snapshot_download("org/missing"))
    show_error("revision", lambda: snapshot_download("part", revision="refs/pr/1"))


if __name__ == "__main__":
    main(*sys.argv[1:])
