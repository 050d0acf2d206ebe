"""Makes the same calls at a hub and at the gateway in HF_ENDPOINT, and prints what differs. Run by HuggingFaceTest."""

import hashlib
import sys
import tempfile
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import Any

from huggingface_hub import HfApi, HfFileSystem, hf_hub_url
from huggingface_hub.errors import HfHubHTTPError

WEIGHTS = "model.safetensors"


def columns(entries: Iterable[Any]) -> dict[str, list[str]]:
    """Groups by field, so that an accepted difference in one field hides none in another."""
    fields: dict[str, list[str]] = {}
    for entry in entries:
        for name, value in vars(entry).items():
            fields.setdefault(name, []).append(f"{getattr(entry, 'rfilename', None) or entry.path}={value}")
    return {name: sorted(values) for name, values in fields.items()}


def contents(folder: str) -> list[str]:
    """The commit, name, blob and hash of each file in a snapshot."""
    root = Path(folder)
    return sorted(
        f"{path.relative_to(root.parent)} {path.resolve().name} {hashlib.sha256(path.read_bytes()).hexdigest()}"
        for path in root.rglob("*")
        if path.is_file()
    )


def calls(api: HfApi, repo: str, kind: str, cache: str) -> dict[str, Callable[[], object]]:
    of = {"repo_id": repo, "repo_type": kind}
    url = hf_hub_url(**of, filename=WEIGHTS, endpoint=api.endpoint)
    files = HfFileSystem(endpoint=api.endpoint)
    root = repo if kind == "model" else f"datasets/{repo}"
    table: dict[str, Callable[[], object]] = {
        "repo_info": lambda: vars(api.repo_info(**of)) | {"siblings": None},
        "siblings": lambda: columns(api.repo_info(**of, files_metadata=True).siblings),
        "list_repo_tree": lambda: columns(api.list_repo_tree(**of, recursive=True)),
        "list_repo_files": lambda: sorted(api.list_repo_files(**of)),
        "get_paths_info": lambda: columns(api.get_paths_info(**of, paths=[WEIGHTS, "none"])),
        "list_repo_refs": lambda: api.list_repo_refs(**of),
        "list_repo_commits": lambda: api.list_repo_commits(**of),
        "auth_check": lambda: api.auth_check(**of),
        "repo_exists": lambda: [api.repo_exists(name, repo_type=kind) for name in (repo, repo + "x")],
        "revision_exists": lambda: [api.revision_exists(**of, revision=name) for name in ("main", "none")],
        "get_hf_file_metadata": lambda: vars(api.get_hf_file_metadata(url=url)) | {"location": None},
        "parse_safetensors_file_metadata": lambda: api.parse_safetensors_file_metadata(**of, filename=WEIGHTS),
        "snapshot_download": lambda: contents(api.snapshot_download(**of, cache_dir=cache)),
        "missing_file": lambda: api.hf_hub_download(**of, filename="none", cache_dir=cache),
        "glob": lambda: sorted(files.glob(f"{root}/**/*.bin")),
        "cat_file": lambda: files.cat_file(f"{root}/{WEIGHTS}", start=9, end=40),
    }
    if hasattr(api, "verify_repo_checksums"):  # what "hf cache verify" calls
        table["verify"] = lambda: vars(api.verify_repo_checksums(**of, cache_dir=cache)) | {"verified_path": None}
    return table


def observe(api: HfApi, repo: str, kind: str) -> dict[str, str]:
    results: dict[str, str] = {}
    with tempfile.TemporaryDirectory() as cache:
        for name, call in calls(api, repo, kind, cache).items():
            try:
                result = call()
            except HfHubHTTPError as error:
                result = type(error).__name__
            if isinstance(result, dict):
                results.update({f"{name}.{field}": str(value) for field, value in result.items()})
            else:
                results[name] = str(result)
    return results


def main(hub: str, *repositories: str) -> None:
    for repository in repositories:
        kind, repo = repository.split(":")
        direct, served = observe(HfApi(endpoint=hub), repo, kind), observe(HfApi(), repo, kind)
        for name in sorted(direct.keys() | served.keys()):
            if direct.get(name, "").endswith("Error") != (name == "missing_file"):
                sys.exit(f"{name} gives {direct.get(name)} at the hub, so comparing it proves nothing")
            if direct.get(name) != served.get(name):
                print(f"{repository} {name} is {served.get(name)} instead of {direct.get(name)}")


if __name__ == "__main__":
    main(*sys.argv[1:])
