"""What the search for a diagram's fix stores in its plan and its setup. All of it is plain JSON."""

from typing import TypedDict

from simulator.scenarios.fix.tasks import PlanOf, Role, SetupOf
from simulator.scenarios.stress.components import records as stress
from simulator.systems.architecture.remedies.observed import Observed


class Layout(TypedDict):
    """The details of the plan. stress: its rows and tests, with the checks after those of the suite, and the seeds of the search.

    selected: the keys of the tests to pass. goals, spare_checks: for how many cells of the stress test there is time in each role.
    scouted: how many cells are run to choose these.
    """

    stress: stress.Details
    selected: list[str]
    goals: int
    spare_checks: int
    scouted: int


class Column(TypedDict):
    """A test of the search. row, test: the indices of its cell in the layout."""

    key: str
    role: Role
    row: int
    test: int


class Findings(TypedDict):
    """The details of the setup. left_out: the selected cells that fail but are no column. unscouted: how many were not even run."""

    stress: stress.Setup
    observed: Observed
    columns: list[Column]
    left_out: list[Column]
    unscouted: int


DiagramPlan = PlanOf[Layout]
DiagramSetup = SetupOf[Findings]
