"""What the search for a diagram's fix stores in its plan and its setup. All of it is plain JSON."""

from typing import NotRequired, TypedDict

from simulator.studies.fix.plan import PlanOf
from simulator.studies.fix.tasks import Phase, Role, SetupOf
from simulator.studies.stress.diagram import records as stress
from simulator.systems.architecture.remedies.observed import Observed


class Layout(TypedDict):
    """The details of the plan. stress: its rows and tests, with the checks after those of the suite, and the seeds of the search.

    selected: the keys of the tests to pass. goals, spare_checks: for how many cells of the stress test there is time in each role.
    scouted: how many cells are run to choose these. table: the same tests with the seeds and times of the stress test, to confirm a fix.
    """

    stress: stress.Details
    selected: list[str]
    goals: int
    spare_checks: int
    scouted: int
    table: NotRequired[stress.Details]  # not in the plans of earlier releases


class Column(TypedDict):
    """A test of the search. row, test: the indices of its cell in the layout."""

    key: str
    role: Role
    row: int
    test: int


class Findings(TypedDict):
    """The details of the setup.

    Only from earlier releases, which did not run every cell: left_out, those that failed but are no goal; unscouted, how many had no run.
    """

    stress: stress.Setup
    observed: Observed
    columns: list[Column]
    left_out: NotRequired[list[Column]]
    unscouted: NotRequired[int]


DiagramPlan = PlanOf[Layout]
DiagramSetup = SetupOf[Findings]


def get_details(layout: Layout, phase: Phase) -> stress.Details:
    """The tests with the times that they have in a phase."""
    return layout.get("table", layout["stress"]) if phase == "confirm" else layout["stress"]
