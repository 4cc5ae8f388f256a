"""The cache keys of a trace and its summary. Runs with the same `reuse_key` are computed only once."""

import os
from collections.abc import Iterator, Mapping
from contextlib import suppress
from functools import cache
from hashlib import sha256
from pathlib import Path

from simulator.custom_systems.folder import engine_of
from simulator.engine.trace import canonical
from simulator.parts import plugins
from simulator.runs import Mistake
from simulator.runs.models import Run
from simulator.runs.owners.owned import Visibility
from simulator.runs.privacy.private_sources import recording_keys
from simulator.runs.recordings.fits import find_copies
from simulator.scenarios.document import with_config
from simulator.scenarios.stored_documents import parse_stored

PROGRAM = str(Path(__file__).resolve().parents[2])
PAGES = f"{PROGRAM}/web"
IGNORED_FIELDS = (
    *("title", "summary", "concepts", "text", "watch_for", "beats", "order", "compare", "positions"),
    *("compare_by_default", "calibration", "import_report", "seed"),
)
"""Scenario fields that are not part of the key: display text, the layout, and the seed, which is taken from the run."""


def trace_key(run: Run) -> str:
    """A key that is equal for runs with identical results, regardless of owner."""
    _engine_version, _plus, custom_code = engine_of(run.document).partition("+")  # empty unless the run uses custom code
    # The document names its recordings by their content, but their fit decides the prediction.
    fits = [copy.fit for copy in find_copies(recording_keys(run), run).values()]
    code = "".join([program(), custom_code, *fits])
    # Only a branch measures the effect of its action, so it differs from a new run with the same journal.
    measures_effect = run.branch_at_ns is not None and bool(run.journal)
    return sha256(canonical([code, _select_inputs(run.document), run.seed, run.journal, measures_effect])).hexdigest()


def reuse_key(run: Run, key: str) -> str:
    """The key under which later runs find `run`, whose `trace_key` is `key`.

    A reused trace arrives at once, which shows that somebody ran the same setup. So the key includes the owner, unless the setup is public.
    """
    return key if _has_public_setup(run) else sha256(canonical([key, run.owner_id, run.session_key])).hexdigest()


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


def _has_public_setup(run: Run) -> bool:
    """Whether `run` is a built-in or public scenario, or a lane that it suggests, with no option, seed or action of the user's."""
    if run.journal or run.scenario is None or run.scenario.visibility != Visibility.PUBLIC:
        return False
    with suppress(Mistake):  # the scenario may have become invalid since the run was created
        scenario = parse_stored(run.scenario.document)
        lanes = scenario.compare if run.comparison_id else None
        setups = [scenario, *(with_config(scenario, lane.config) for lane in lanes or ())]
        return run.seed == scenario.seed and any(_select_inputs(setup.document()) == _select_inputs(run.document) for setup in setups)
    return False


def _select_inputs(document: Mapping[str, object]) -> dict[str, object]:
    return {name: value for name, value in document.items() if name not in IGNORED_FIELDS}


def _sources(root: str) -> Iterator[str]:
    """The source files below `root` in a fixed order, except the web layer's. `root` may also be a single file."""
    if os.path.isfile(root):
        yield root
    for folder, folders, files in os.walk(root):
        folders[:] = sorted(name for name in folders if name != "__pycache__" and f"{folder}/{name}" != PAGES)
        yield from (f"{folder}/{name}" for name in sorted(files) if name.endswith(".py"))


program()  # hash the code as it is loaded; the files may change later
