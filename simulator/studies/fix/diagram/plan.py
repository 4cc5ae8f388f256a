"""Decides how many tests and seeds the search for a diagram's fix can afford, and how long its faults last."""

from collections.abc import Mapping
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.recordings.recording import Recording
from simulator.studies.fix.diagram.candidates import check_diagram_locks
from simulator.studies.fix.diagram.checks import CHECKS, list_checks
from simulator.studies.fix.diagram.records import DiagramPlan, Layout
from simulator.studies.fix.request import FixRequest, list_seeds
from simulator.studies.question.guesses import AS_DRAWN
from simulator.studies.question.trials import Lab, get_diagram, is_steady
from simulator.studies.stress.diagram import suite
from simulator.studies.stress.diagram.plan import SHORT_HORIZON_UNITS, estimate_rate, list_available, plan_components
from simulator.studies.stress.diagram.records import Details, TimedTest, Timing
from simulator.studies.stress.diagram.trials import build_drawn
from simulator.studies.stress.request import ChosenTest, StressRequest
from simulator.studies.stress.suite import NO_FAULT, OWN
from simulator.studies.study import Limits

MAX_EVENTS, REFUSED_EVENTS = 45_000_000, 4_000_000_000
"""Estimated events. The first, about half a minute of CPU time, is for the search before it confirms. The second is an hour."""
SCREENED, SEARCHED, CONFIRMED = 35, 14, 4
"""The candidates to expect in each phase. The last are those that run in every cell of the stress test."""
RUN_EVENTS = 20_000
"""The fixed cost of one run in events."""
SCOUTING_SHARE = 0.27
"""Of the events, for the cells from which the tests are chosen."""


class Size(NamedTuple):
    """is_short: faults last only until everything has settled. The others are as in a Layout."""

    is_short: bool
    goals: int
    spare_checks: int


SIZES = (Size(False, 6, 2), Size(False, 5, 1), Size(False, 4, 0), Size(True, 4, 0), Size(True, 3, 0), Size(True, 2, 0))


def plan_diagram(document: ScenarioDocument, request: FixRequest, inputs: Mapping[str, Recording], limits: Limits) -> DiagramPlan:
    """Raises Mistake if the diagram cannot be tested, or the request does not suit it."""
    check_diagram_locks(request.locks, get_diagram(document))
    config = build_drawn(document, request.as_stress()).config
    events_per_s = Lab(document, inputs).events_per_s(config)
    rate = estimate_rate(config, events_per_s)
    table = _lay_out_table(document, request, inputs, limits)
    short = _lay_out(document, request.as_stress().model_copy(update={"seeds": None}), inputs, Limits(cell_requests=0))
    for size in SIZES:
        details = short if size.is_short else table
        runs, span_s = _count_searching_runs(details, size)
        if runs * RUN_EVENTS + span_s * events_per_s <= MAX_EVENTS:
            break
    confirming_s = _list_cell_spans_s(table) * CONFIRMED * len(table["seeds"])
    runs, span_s = runs + len(confirming_s), span_s + sum(confirming_s)
    if runs * RUN_EVENTS + span_s * events_per_s > REFUSED_EVENTS and not (request.seeds or request.fault_s):
        raise Mistake(
            "document", N_("This scenario is too large to search for a fix. Shorten it, or scale down its load and its instances.")
        )
    scouted = int(SCOUTING_SHARE * MAX_EVENTS / (RUN_EVENTS + details["timing"]["end_s"] * events_per_s))
    phase_seeds = list_seeds(request, len(table["seeds"]))
    layout = Layout(
        stress=details | {"seeds": phase_seeds["search"], "horizon_units": SHORT_HORIZON_UNITS, "is_reduced": size.is_short},
        table=table,
        selected=[test.key for test in request.tests] if request.tests else [test["key"] for test in details["tests"]],
        goals=size.goals,
        spare_checks=size.spare_checks,
        scouted=max(scouted, 4 * size.goals),
    )
    return DiagramPlan(
        subject="diagram",
        request=request.model_dump(mode="json", exclude_unset=True),
        runs=runs,
        requests=span_s * rate,
        seeds=phase_seeds,
        details=layout,
    )


def _lay_out_table(document: ScenarioDocument, request: FixRequest, inputs: Mapping[str, Recording], limits: Limits) -> Details:
    """With the seeds and times of the user's stress test, which depend on the selected tests."""
    shown = plan_components(document, _select_tests(document, request.as_stress()), inputs, limits)["details"]
    fault_s = request.fault_s or round(shown["timing"]["until_s"] - shown["timing"]["from_s"])
    stress = request.as_stress().model_copy(update={"seeds": len(shown["seeds"]), "fault_s": fault_s})
    return _lay_out(document, stress, inputs, limits) | {"horizon_units": shown["horizon_units"], "is_reduced": shown["is_reduced"]}


def _select_tests(document: ScenarioDocument, stress: StressRequest) -> StressRequest:
    """Without actions, only the search has a test of the scenario itself."""
    if document.actions or not _differs_from_steady(document):
        return stress
    return stress.model_copy(update={"tests": [test for test in stress.tests or [] if test.key != OWN] or None})


def _lay_out(document: ScenarioDocument, stress: StressRequest, inputs: Mapping[str, Recording], limits: Limits) -> Details:
    """The stress test with the whole suite, since the tests that are not selected must not get worse, and with the checks."""
    chosen = _select_tests(document, stress).tests or []
    others = [ChosenTest(key=test.key) for test in list_available(document) if all(test.key != other.key for other in chosen)]
    stress = stress.model_copy(update={"tests": [*chosen, *others]})
    details = plan_components(document, stress, inputs, limits)["details"]
    own = [_time_whole_run(document)] if _differs_from_steady(document) and not document.actions else []
    tests = [*details["tests"], *own, *list_checks(build_drawn(document, stress), details["timing"])]
    return details | {"tests": tests, "variants": [AS_DRAWN]}


def _differs_from_steady(document: ScenarioDocument) -> bool:
    """Whether the scenario has something that the tests of the suite leave out."""
    config = get_diagram(document)
    return bool(document.actions or config.nemesis.rate_per_s or not is_steady(config))


def _time_whole_run(document: ScenarioDocument) -> TimedTest:
    warm_s, end_s = document.warm_up_s, document.duration_s
    timing = Timing(warm_s=warm_s, from_s=warm_s, until_s=end_s, end_s=end_s)
    return TimedTest(key=OWN, title="", params={}, actions=[], timing=timing, is_lasting=True)


def _list_cell_spans_s(details: Details) -> list[float]:
    """The length of one run of each cell and each check."""
    keys, whole = [test["key"] for test in details["tests"]], (*CHECKS, OWN)
    faults = [test for test in details["tests"] if test["key"] not in whole]
    cells = [test for row in details["rows"] for test in faults if suite.applies(test, row, row["instances"], keys)]
    return [test["timing"]["end_s"] for test in details["tests"] if test["key"] in whole] + [test["timing"]["end_s"] for test in cells]


def _count_searching_runs(details: Details, size: Size) -> tuple[int, float]:
    """(the runs to expect, their simulated seconds). Most tests fail at first, and the screen runs those."""
    keys = [test["key"] for test in details["tests"]]
    faults = [test for test in details["tests"] if test["key"] not in (*CHECKS, OWN)]
    cells = sum(suite.applies(test, row, row["instances"], keys) for row in details["rows"][1:] for test in faults)
    usual_s, own_s = details["timing"]["end_s"], [test["timing"]["end_s"] for test in details["tests"] if test["key"] == OWN]
    screened_s = [*own_s, *[usual_s] * min(cells, size.goals)]
    others = sum(key in (*CHECKS, NO_FAULT) for key in keys) + size.spare_checks
    all_s, repeats = [*screened_s, *[usual_s] * others], 2 * SEARCHED
    return SCREENED * len(screened_s) + repeats * len(all_s), SCREENED * sum(screened_s) + repeats * sum(all_s)
