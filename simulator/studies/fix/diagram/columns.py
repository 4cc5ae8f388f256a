"""Chooses the tests of the search. A diagram's stress test has a cell for each component and fault: too many to search on."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from simulator.studies.fix.diagram.checks import CHECKS
from simulator.studies.fix.diagram.records import Column, Layout
from simulator.studies.fix.tasks import Role
from simulator.studies.question import edits
from simulator.studies.question.trials import is_steady
from simulator.studies.stress.diagram.records import SYSTEM_ROW, Setup
from simulator.studies.stress.diagram.runs import has_cell
from simulator.studies.stress.suite import NO_FAULT, OWN
from simulator.systems.architecture.config import Config

OWN_STEADY = f"{OWN}:steady"


class Scouted(NamedTuple):
    """A test of the user's diagram. harm: the share of requests that failed or were late, plus 1 if it has a worse consequence.

    bottleneck: the component that the fault saturates, if any. is_single_point: it shows a single point of failure.
    """

    column: Column
    passes: bool
    harm: float
    bottleneck: str
    is_single_point: bool


def list_whole_tests(layout: Layout) -> list[Column]:
    """The tests of the whole system, which are always columns: no fault, the scenario itself, custom tests, and the checks."""
    columns = []
    for index, test in enumerate(layout["stress"]["tests"]):
        key, is_usual = test["key"], test["key"] in (NO_FAULT, OWN)
        role: Role = "check" if key in CHECKS or key not in layout["selected"] else "first" if is_usual else "goal"
        if is_usual or key in CHECKS or test["actions"]:
            columns.append(Column(key=key, role=role, row=SYSTEM_ROW, test=index))
    return columns


def list_cells(layout: Layout, setup: Setup, utilisations: Mapping[str, float]) -> Iterator[Column]:
    """The tests of single components, in the order in which they are worth a run: the selected ones first, and busy components first."""
    details = layout["stress"]
    rows = sorted(range(1, len(details["rows"])), key=lambda row: -utilisations[details["rows"][row]["name"]])
    whole = {column["test"] for column in list_whole_tests(layout)}
    for role in ("goal", "check"):
        tests = [index for index, test in enumerate(details["tests"]) if (test["key"] in layout["selected"]) == (role == "goal")]
        # Which cells a stress test has depends on its tests.
        shown = details | {"tests": [details["tests"][test] for test in tests]} if role == "goal" else details
        cells = [(row, test) for row in rows for test in tests if test not in whole]
        for row, test in cells:
            if not has_cell(shown, setup, row, shown["tests"].index(details["tests"][test])):
                continue
            key = f"{details['tests'][test]['key']}:{details['rows'][row]['name']}"
            yield Column(key=key, role="goal" if role == "goal" else "check", row=row, test=test)


def choose_cells(layout: Layout, cells: Sequence[Scouted], needs_goal: bool) -> list[Column]:
    """The columns to search on. needs_goal: there is no other test to pass.

    A remedy for one cell of a fault often helps in its others. That for a single point of failure never does, so each is a goal.
    """
    ranked = _rank(cells)
    selected = [cell for cell in ranked if cell.column["role"] == "goal"]
    failing = [cell.column for cell in selected if not cell.passes]
    goals = (failing or [cell.column for cell in selected if needs_goal])[: layout["goals"]]
    goals += [cell.column for cell in selected if cell.is_single_point and cell.column not in goals]
    others = [cell.column for cell in ranked if cell.column not in goals and (cell.passes or cell.column["role"] == "check")]
    spare = layout["spare_checks"] + max(0, layout["goals"] - len(goals)) // 2
    checks = [column | {"role": "guard"} if column["role"] == "goal" else column for column in others[:spare]]
    return [*goals, *checks]


def list_rest(layout: Layout, config: Config, cells: Sequence[Column], searched: Sequence[Column]) -> list[Column]:
    """The cells of the user's stress test that are not searched on. Its test of their own faults may differ from the scenario itself."""
    taken = {column["key"] for column in searched}
    rest = [column for column in cells if column["role"] == "goal" and column["key"] not in taken]
    if config.nemesis.rate_per_s or not is_steady(config) or edits.autoscales(config):
        own = [column for column in searched if column["key"] == OWN and column["role"] == "first"]
        rest += [column | {"key": OWN_STEADY} for column in own if layout["stress"]["tests"][column["test"]]["actions"]]
    return [column | {"role": "rest"} for column in sorted(rest, key=lambda column: (column["row"], column["test"]))]


def _rank(cells: Sequence[Scouted]) -> list[Scouted]:
    """The worst cell of each fault, then the second worst of each, and so on. Otherwise one kind of fault would take all columns."""
    seen, places = Counter[tuple[int, bool]](), []
    for cell in sorted(cells, key=lambda cell: -cell.harm):
        group = cell.column["test"], cell.passes
        places.append((seen[group], cell))
        seen[group] += 1
    return [cell for _place, cell in sorted(places, key=lambda place: place[0])]
