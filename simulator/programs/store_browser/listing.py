"""Finds the tests in a store. Its folders may be unfinished, damaged, or written by Maelstrom itself."""

import json
import re
from contextlib import suppress
from datetime import datetime
from pathlib import Path
from typing import NamedTuple

from simulator.programs.store import HISTORY, LOGS, PAGE, RESULTS, RESULTS_EDN, RUN

FILES = (PAGE, RUN, RESULTS, RESULTS_EDN, HISTORY)
STAMP = re.compile(r"\d{8}T\d{6}", re.ASCII)
LAST_VERDICT = re.compile(rb"\n :valid\? :?(true|false|unknown)\}\s*\Z")
MAX_RESULTS_BYTES = 32_000_000


class SavedTest(NamedTuple):
    """valid: "true", "false" or "unknown"; anything else if there is no result. files: those of FILES that it has."""

    folder: Path
    valid: str
    program: str
    seed: str
    files: list[str]
    logs: list[str]


def saved_folders(store: Path) -> list[Path]:
    """The folders of all tests, newest first."""
    folders = [folder for workload in _children(store) for folder in _children(workload) if _is_test(folder)]
    return sorted(folders, key=lambda folder: (started(folder), folder.name, folder), reverse=True)


def started(folder: Path) -> datetime:
    """The local time in a folder's name, or of its last change if it was renamed."""
    with suppress(ValueError):
        return datetime.strptime(folder.name[:15], "%Y%m%dT%H%M%S")
    with suppress(OSError, ValueError, OverflowError):
        return datetime.fromtimestamp(folder.stat().st_mtime)
    return datetime.min


def saved_test(folder: Path) -> SavedTest:
    """What can be read of a test."""
    results: dict[str, object] = {}
    with suppress(ValueError, RecursionError):
        if isinstance(parsed := json.loads(_content(folder, RESULTS)), dict):
            results = parsed
    if "valid" not in results and (found := LAST_VERDICT.search(_content(folder, RESULTS_EDN))):
        results["valid"] = found[1].decode()
    valid, program, seed = (str(results.get(name, ""))[:200] for name in ("valid", "program", "seed"))
    logs = sorted((log.name for log in _children(folder / LOGS) if log.suffix == ".log"), key=lambda name: (len(name), name))
    return SavedTest(folder, valid.lower(), program, seed, [name for name in FILES if file_within(folder, name)], logs)


def file_within(folder: Path, relative: str) -> Path | None:
    """The regular file at `relative`, unless the path or a link leads out of `folder`."""
    with suppress(OSError, ValueError, RuntimeError):
        file = (folder / relative).resolve(strict=True)
        if file.is_relative_to(folder.resolve()) and file.is_file():
            return file
    return None


def _is_test(folder: Path) -> bool:
    return bool(STAMP.match(folder.name) or file_within(folder, RUN))


def _children(folder: Path) -> list[Path]:
    """Without links, which repeat a test or leave the store."""
    with suppress(OSError):
        return [] if folder.is_symlink() else [child for child in folder.iterdir() if not child.is_symlink()]
    return []


def _content(folder: Path, name: str) -> bytes:
    if file := file_within(folder, name):
        with suppress(OSError), file.open("rb") as stream:
            return stream.read(MAX_RESULTS_BYTES)
    return b""
