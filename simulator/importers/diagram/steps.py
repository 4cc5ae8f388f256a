"""Steps of a drawing in a row or side by side, however many there are: the options of a step hold only so many."""

from simulator.importers.diagram.common import Json

STEPS_AT_MOST, BRANCHES_AT_MOST = 40, 16


def side_by_side(branches: list[list[Json]]) -> list[Json]:
    """Steps that run the branches together. Where there are too many for one step, each of its branches splits again."""
    there = [in_a_row(branch) for branch in branches if branch]
    if len(there) < 2:
        return there[0] if there else []
    while len(there) > BRANCHES_AT_MOST:
        firsts = range(0, len(there), BRANCHES_AT_MOST)
        there = [[{"do": "together", "branches": there[first:first + BRANCHES_AT_MOST]}] for first in firsts]
    return [{"do": "together", "branches": there}]


def in_a_row(steps: list[Json]) -> list[Json]:
    """The same steps, so many at most: one branch alone holds the others."""
    if len(steps) <= STEPS_AT_MOST:
        return steps
    return [*steps[:STEPS_AT_MOST - 1], {"do": "together", "branches": [steps[STEPS_AT_MOST - 1:]]}]
