"""Keeps the files that the nodes of a test wrote, and links those that an argument names into the user's directory."""

import os
import shutil
import tempfile
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path

from simulator.programs.local_files import KEPT, is_output_link
from simulator.programs.relocation import names_in, paths_in

JOINED = "all-nodes"
SHARED_FILES = (
    "Warning: all nodes shared and changed {files}, which existed before this test. "
    "If it holds their state, the verdict may be wrong: keep state in $DISTVIZ_NODE_DIR."
)


@contextmanager
def keep_outputs(folder: Path | None, arguments: Sequence[str], note: Callable[[str], None]) -> Iterator[Path]:
    """Yields the place for the nodes' directories, in the test's `folder` or else a temporary one. Reports them even after Ctrl-C."""
    kept = (folder or Path(tempfile.mkdtemp(prefix="distviz-"))) / KEPT
    before = _read_versions(arguments)
    try:
        yield kept
    finally:
        after = _read_versions(arguments)
        if changed := [path for path in before if after.get(path) != before[path]]:
            note(SHARED_FILES.format(files=", ".join(changed)))
        if kept.exists():
            note(f"The files that the nodes wrote are in {kept}.")
            _link_named(kept, arguments, note)
        elif folder is None:
            kept.parent.rmdir()


def _read_versions(arguments: Sequence[str]) -> dict[str, tuple[int, int]]:
    """The modification time and size of each file that the arguments name. An empty one may only be reserved for the nodes."""
    paths = [path for word in arguments for path in paths_in(word) if os.path.isfile(path) and os.path.getsize(path)]
    return {path: (os.stat(path).st_mtime_ns, os.path.getsize(path)) for path in paths}


def _link_named(kept: Path, arguments: Sequence[str], note: Callable[[str], None]) -> None:
    """A real file would be copied to all nodes of the next test, although the argument may name each node's state."""
    named = {name for word in arguments for name in names_in(word)}
    written = sorted(kept.glob("*/*"))
    for name in sorted(named.intersection(path.name for path in written)):
        sources = [path for path in written if path.name == name]
        try:
            for source in sources:
                _append(source, kept / JOINED / name)
            if is_output_link(name):
                os.unlink(name)
            with suppress(FileExistsError):
                os.symlink(kept / JOINED / name, name)
        except OSError as error:
            note(f"{name} was not linked into the current directory: {error.strerror}.")


def _append(source: Path, target: Path) -> None:
    """Join files of the same name, as if the nodes had appended to one log in turn."""
    target.parent.mkdir(parents=True, exist_ok=True)
    if source.is_file():
        with source.open("rb") as read, target.open("ab") as written:
            shutil.copyfileobj(read, written)
    elif source.is_dir() and not source.is_symlink():
        target.mkdir(exist_ok=True)
        for child in source.iterdir():
            _append(child, target / child.name)
