"""Computes the comparison of an edit on local cores. The result does not depend on how the cells are divided."""

import pickle
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory

from simulator.engine.runtime import compiled
from simulator.importers.proxies.edits.versions import Version
from simulator.python_api.pool import Pool, Progress
from simulator.scenarios.local_limits import check_loads
from simulator.scenarios.recordings.recording import Recording
from simulator.studies.edit.baseline import Baseline
from simulator.studies.edit.cells import Cell, Outcome, compute_cell
from simulator.studies.edit.model import EditResult
from simulator.studies.edit.opening import list_loads, open_comparison
from simulator.studies.edit.verdict.result import describe_comparison

Task = tuple[Cell, Mapping[str, Path]]
"""A cell without its recordings, and their paths by key."""

_shared: dict[Path, Recording] = {}


def run_edit(baseline: Baseline, edited: Version, jobs: int | None, progress: Progress | None) -> EditResult:
    """Raises TooMuchWork before the first run. The total that `progress` gets grows with each stage."""
    check_loads(list_loads(baseline), baseline.inputs)
    with Pool(jobs) as pool, _share_recordings(pool.jobs) as pack:
        comparison = open_comparison(baseline, edited)
        outcomes = comparison.outcomes
        for cells in comparison.list_stages():
            total = len(outcomes) + len(cells)
            for cell, outcome in zip(cells, pool.map(_compute, [*map(pack, cells)]), strict=True):
                outcomes[cell.key] = outcome
                if progress:
                    progress(len(outcomes), total)
    return describe_comparison(comparison)


@contextmanager
def _share_recordings(jobs: int) -> Iterator[Callable[[Cell], Task]]:
    """A recording is too large to send with every cell, so each process reads it once from a file."""
    paths: dict[str, Path] = {}

    def pack(cell: Cell) -> Task:
        for key in cell.inputs.keys() - paths.keys():
            paths[key] = Path(folder, f"{len(paths)}.pickle")
            _shared[paths[key]] = cell.inputs[key]
            if jobs > 1:
                paths[key].write_bytes(pickle.dumps(cell.inputs[key]))
        return cell._replace(inputs={}), {key: paths[key] for key in cell.inputs}

    with TemporaryDirectory(prefix="distviz-") as folder:
        try:
            yield pack
        finally:
            for path in paths.values():
                del _shared[path]


def _compute(cell: Cell, paths: Mapping[str, Path]) -> Outcome:
    for path in paths.values():
        if path not in _shared:
            _shared[path] = replace(pickle.loads(path.read_bytes()))  # a copy is read-only again, as the kernels expect
    with compiled.allow_compiling(lambda: None):  # a fresh worker process inherits no permission
        return compute_cell(cell._replace(inputs={key: _shared[path] for key, path in paths.items()}))
