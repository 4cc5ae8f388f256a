"""Decides how many tests and seeds the search for a diagram's fix can afford, and how long its faults last."""

from collections.abc import Mapping
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.fix.diagram.candidates import check_diagram_locks
from simulator.scenarios.fix.diagram.checks import CHECKS, list_checks
from simulator.scenarios.fix.diagram.records import DiagramPlan, Layout
from simulator.scenarios.fix.request import FixRequest, list_seeds
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.questions.guesses import AS_DRAWN
from simulator.scenarios.questions.trials import Lab, get_diagram, is_steady
from simulator.scenarios.recordings.recording import Recording
from simulator.scenarios.stress.components import suite
from simulator.scenarios.stress.components.planning import SHORT_HORIZON_UNITS, estimate_rate, list_available, plan_components
from simulator.scenarios.stress.components.records import Details, TimedTest, Timing
from simulator.scenarios.stress.components.trials import build_drawn
from simulator.scenarios.stress.request import ChosenTest
from simulator.scenarios.stress.suite import NO_FAULT, OWN
from simulator.scenarios.stress.tasks import Limits

MAX_EVENTS, REFUSED_EVENTS = 80_000_000, 4_000_000_000
"""The estimated events of a search. The first is about a minute of CPU time, and the second an hour."""
SCREENED, SEARCHED, CONFIRMED = 35, 14, 7
"""The candidates to expect in each phase."""
RUN_EVENTS = 20_000
"""The fixed cost of one run in events."""
SCOUTING_SHARE = 0.15
"""Of the events, for the cells from which the tests are chosen."""


class Size(NamedTuple):
    """is_short: faults last only until everything has settled. seeds: that confirm a fix. The others are as in a Layout."""

    is_short: bool
    goals: int
    spare_checks: int
    seeds: int


SIZES = (Size(False, 6, 2, 10), Size(False, 5, 1, 5), Size(False, 4, 0, 5), Size(True, 4, 0, 5), Size(True, 3, 0, 4), Size(True, 2, 0, 3))


def plan_diagram(document: ScenarioDocument, request: FixRequest, inputs: Mapping[str, Recording], limits: Limits) -> DiagramPlan:
    """Raises Mistake if the diagram cannot be tested, or the request does not suit it."""
    check_diagram_locks(request.locks, get_diagram(document))
    config = build_drawn(document, request.as_stress()).config
    events_per_s = Lab(document, inputs).events_per_s(config)
    rate = estimate_rate(config, events_per_s)
    tables = {is_short: _lay_out(document, request, inputs, limits, is_short) for is_short in (False, True)}
    for size in SIZES:
        details, seeds = tables[size.is_short], request.seeds or min(size.seeds, limits.seeds)
        runs, span_s = _count_runs(details, size, seeds)
        events = runs * RUN_EVENTS + span_s * events_per_s
        if events <= MAX_EVENTS and seeds * rate * details["timing"]["end_s"] <= limits.cell_requests:
            break
    if events > REFUSED_EVENTS and not (request.seeds or request.fault_s):
        raise Mistake(
            "document", N_("This scenario is too large to search for a fix. Shorten it, or scale down its load and its instances.")
        )
    scouted = int(SCOUTING_SHARE * MAX_EVENTS / (RUN_EVENTS + details["timing"]["end_s"] * events_per_s))
    phase_seeds = list_seeds(request, seeds)
    layout = Layout(
        stress=details | {"seeds": phase_seeds["search"], "is_reduced": size.is_short},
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


def _lay_out(document: ScenarioDocument, request: FixRequest, inputs: Mapping[str, Recording], limits: Limits, is_short: bool) -> Details:
    """The stress test with the whole suite, since the tests that are not selected must not get worse, and with the checks."""
    stress, has_own = request.as_stress(), _differs_from_steady(document)
    chosen = [test for test in stress.tests or [] if test.key != OWN or document.actions or not has_own]
    others = [ChosenTest(key=test.key) for test in list_available(document) if all(test.key != other.key for other in chosen)]
    stress = stress.model_copy(update={"tests": [*chosen, *others], "seeds": None})
    details = plan_components(document, stress, inputs, Limits(cell_requests=0) if is_short else limits)["details"]
    own = [_time_whole_run(document)] if has_own and not document.actions else []
    tests = [*details["tests"], *own, *list_checks(build_drawn(document, stress), details["timing"])]
    return details | {"tests": tests, "variants": [AS_DRAWN], "horizon_units": SHORT_HORIZON_UNITS}


def _differs_from_steady(document: ScenarioDocument) -> bool:
    """Whether the scenario has something that the tests of the suite leave out."""
    config = get_diagram(document)
    return bool(document.actions or config.nemesis.rate_per_s or not is_steady(config))


def _time_whole_run(document: ScenarioDocument) -> TimedTest:
    warm_s, end_s = document.warm_up_s, document.duration_s
    timing = Timing(warm_s=warm_s, from_s=warm_s, until_s=end_s, end_s=end_s)
    return TimedTest(key=OWN, title="", params={}, actions=[], timing=timing, is_lasting=True)


def _count_runs(details: Details, size: Size, seeds: int) -> tuple[int, float]:
    """(the runs to expect, their simulated seconds). Most tests fail at first, and the screen runs those."""
    keys = [test["key"] for test in details["tests"]]
    faults = [test for test in details["tests"] if test["key"] not in (*CHECKS, OWN)]
    cells = sum(suite.applies(test, row, row["instances"], keys) for row in details["rows"][1:] for test in faults)
    usual_s, own_s = details["timing"]["end_s"], [test["timing"]["end_s"] for test in details["tests"] if test["key"] == OWN]
    screened_s = [*own_s, *[usual_s] * min(cells, size.goals)]
    others = sum(key in (*CHECKS, NO_FAULT) for key in keys) + size.spare_checks
    all_s, repeats = [*screened_s, *[usual_s] * others], 2 * SEARCHED + seeds * CONFIRMED
    return SCREENED * len(screened_s) + repeats * len(all_s), SCREENED * sum(screened_s) + repeats * sum(all_s)
