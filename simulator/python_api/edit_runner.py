"""Computes the comparison of an edit on local cores. The result does not depend on how the cells are divided."""

from simulator.engine.runtime import compiled
from simulator.importers.proxies.edits.versions import Version
from simulator.python_api.pool import Pool, Progress
from simulator.scenarios.local_limits import check_loads
from simulator.studies.edit.baseline import Baseline
from simulator.studies.edit.cells import Cell, Outcome, compute_cell
from simulator.studies.edit.model import EditResult
from simulator.studies.edit.opening import list_loads, open_comparison
from simulator.studies.edit.verdict.result import describe_comparison


def run_edit(baseline: Baseline, edited: Version, jobs: int | None, progress: Progress | None) -> EditResult:
    """Raises TooMuchWork before the first run. The total that `progress` gets grows with each stage."""
    check_loads(list_loads(baseline), baseline.inputs)
    with Pool(jobs) as pool:
        comparison = open_comparison(baseline, edited)
        outcomes = comparison.outcomes
        for cells in comparison.list_stages():
            total = len(outcomes) + len(cells)
            for cell, outcome in zip(cells, pool.map(_compute, [(cell,) for cell in cells]), strict=True):
                outcomes[cell.key] = outcome
                if progress:
                    progress(len(outcomes), total)
    return describe_comparison(comparison)


def _compute(cell: Cell) -> Outcome:
    with compiled.allow_compiling(lambda: None):  # a fresh worker process inherits no permission
        return compute_cell(cell)
