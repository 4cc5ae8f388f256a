"""The cache key of a trace and its summary. Runs with the same key are computed only once."""

import os
from collections.abc import Iterator
from functools import cache
from hashlib import sha256
from pathlib import Path

from simulator.custom_systems.folder import engine_of
from simulator.engine.trace import canonical
from simulator.parts import plugins
from simulator.runs.models import Run
from simulator.runs.privacy.private_sources import recording_keys
from simulator.runs.recordings.fits import fits_of

PROGRAM = str(Path(__file__).resolve().parents[2])
PAGES = f"{PROGRAM}/web"
IGNORED_FIELDS = (
    *("title", "summary", "concepts", "text", "watch_for", "beats", "order", "compare", "positions"),
    *("compare_by_default", "calibration", "import_report", "seed"),
)
"""Scenario fields that are not part of the key: display text, the layout, and the seed, which is taken from the run."""


def trace_key(run: Run) -> str:
    """A key that is equal for runs with identical results, regardless of owner."""
    document = {name: value for name, value in run.document.items() if name not in IGNORED_FIELDS}
    _engine_version, _plus, custom_code = engine_of(run.document).partition("+")  # empty unless the run uses custom code
    # The document names its recordings by their content, but their fit decides the prediction.
    fits = fits_of(recording_keys(run), run).values()
    code = "".join([program(), custom_code, *fits])
    # Only a branch measures the effect of its action, so it differs from a new run with the same journal.
    measures_effect = run.branch_at_ns is not None and bool(run.journal)
    return sha256(canonical([code, document, run.seed, run.journal, measures_effect])).hexdigest()


@cache
def program() -> str:
    """A hash of the source code outside the web layer. Users edit their systems without changing the engine version."""
    found = sha256()
    for root in (PROGRAM, *map(str, plugins.folders())):
        for path in _sources(root):
            with open(path, "rb") as file:
                content = file.read()
            found.update(f"{path[len(root) :]} {len(content)}\n".encode() + content)
    return found.hexdigest()


def _sources(root: str) -> Iterator[str]:
    """The source files below `root` in a fixed order, except the web layer's. `root` may also be a single file."""
    if os.path.isfile(root):
        yield root
    for folder, folders, files in os.walk(root):
        folders[:] = sorted(name for name in folders if name != "__pycache__" and f"{folder}/{name}" != PAGES)
        yield from (f"{folder}/{name}" for name in sorted(files) if name.endswith(".py"))


program()  # hash the code as it is loaded; the files may change later
