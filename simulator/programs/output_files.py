"""Keeps the files that the nodes of a test wrote, and links those that an argument names into the user's directory."""

import os
import shutil
import tempfile
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path

from simulator.programs.directories import KEPT, is_output_link, names_in

JOINED = "all-nodes"


@contextmanager
def keep_outputs(folder: Path | None, arguments: Sequence[str], note: Callable[[str], None]) -> Iterator[Path]:
    """Yields the place for the nodes' directories, in the test's `folder` or else a temporary one. Reports them even after Ctrl-C."""
    kept = (folder or Path(tempfile.mkdtemp(prefix="distviz-"))) / KEPT
    try:
        yield kept
    finally:
        if kept.exists():
            note(f"The files that the nodes wrote are in {kept}.")
            _link_named(kept, arguments, note)
        elif folder is None:
            kept.parent.rmdir()


def _link_named(kept: Path, arguments: Sequence[str], note: Callable[[str], None]) -> None:
    """A real file would be shared by all nodes of the next test, although the argument may name each node's state."""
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
