"""Sequential and parallel step lists of any length, nested to fit the diagram's limits on steps and branches."""

from simulator.importers.diagram.common import Json

MAX_STEPS, MAX_BRANCHES = 40, 16


def parallel(branches: list[list[Json]]) -> list[Json]:
    """Steps that run the branches in parallel, nested if there are more than MAX_BRANCHES."""
    nonempty = [sequential(branch) for branch in branches if branch]
    if len(nonempty) < 2:
        return nonempty[0] if nonempty else []
    while len(nonempty) > MAX_BRANCHES:
        starts = range(0, len(nonempty), MAX_BRANCHES)
        nonempty = [[{"do": "together", "branches": nonempty[first : first + MAX_BRANCHES]}] for first in starts]
    return [{"do": "together", "branches": nonempty}]


def sequential(steps: list[Json]) -> list[Json]:
    """Equivalent steps that fit into MAX_STEPS: the overflow is nested in a single-branch step."""
    if len(steps) <= MAX_STEPS:
        return steps
    return [*steps[: MAX_STEPS - 1], {"do": "together", "branches": [steps[MAX_STEPS - 1 :]]}]
