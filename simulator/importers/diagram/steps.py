"""Sequential and parallel step lists of any length, nested to fit the diagram's limits on steps and branches."""

from simulator.importers.diagram.common import Json

STEPS_AT_MOST, BRANCHES_AT_MOST = 40, 16


def side_by_side(branches: list[list[Json]]) -> list[Json]:
    """Steps that run the branches in parallel, nested if there are more than MAX_BRANCHES."""
    there = [in_a_row(branch) for branch in branches if branch]
    if len(there) < 2:
        return there[0] if there else []
    while len(there) > BRANCHES_AT_MOST:
        firsts = range(0, len(there), BRANCHES_AT_MOST)
        there = [[{"do": "together", "branches": there[first:first + BRANCHES_AT_MOST]}] for first in firsts]
    return [{"do": "together", "branches": there}]


def in_a_row(steps: list[Json]) -> list[Json]:
    """Equivalent steps that fit into MAX_STEPS: the overflow is nested in a single-branch step."""
    if len(steps) <= STEPS_AT_MOST:
        return steps
    return [*steps[:STEPS_AT_MOST - 1], {"do": "together", "branches": [steps[STEPS_AT_MOST - 1:]]}]
