"""What decides a Trace and what is told of it: Runs with the same key need be computed only once."""

import os
from collections.abc import Iterator
from functools import cache
from hashlib import sha256
from pathlib import Path

from simulator.engine.trace import canonical
from simulator.parts import plugins
from simulator.runs.custom_systems.folder import engine_of
from simulator.runs.models import Run

PROGRAM = str(Path(__file__).resolve().parents[2])
PAGES = f"{PROGRAM}/web"
SAID = ("title", "summary", "concepts", "text", "watch_for", "beats", "order", "compare", "seed")
"""Parts of a Scenario that decide nothing: what people read, and the seed, which the Run has."""


def trace_key(run: Run) -> str:
    """The same for Runs that this program computes alike, whoever asks for them.

    A Recording is named after its content. Code in a folder of one's own counts where it computes the Run.
    What the Action of a Branch changed is measured for Branches only.
    """
    document = {name: value for name, value in run.document.items() if name not in SAID}
    code = f"{program()}{engine_of(run.document).partition('+')[2]}"
    return sha256(canonical([code, document, run.seed, run.journal, bool(run.branch_at_ns is not None and run.journal)])).hexdigest()


@cache
def program() -> str:
    """Stands for the code of this process below the pages: people change systems of their own without a new engine version."""
    found = sha256()
    for root in (PROGRAM, *map(str, plugins.folders())):
        for path in _sources(root):
            with open(path, "rb") as file:
                content = file.read()
            found.update(f"{path[len(root):]} {len(content)}\n".encode() + content)
    return found.hexdigest()


def _sources(root: str) -> Iterator[str]:
    """Every source file below a folder in a fixed order, but those of the pages; or the one file that `root` is."""
    if os.path.isfile(root):
        yield root
    for folder, folders, files in os.walk(root):
        folders[:] = sorted(name for name in folders if name != "__pycache__" and f"{folder}/{name}" != PAGES)
        yield from (f"{folder}/{name}" for name in sorted(files) if name.endswith(".py"))


program()  # now, for this is the code that is being loaded; later the files may say something else
