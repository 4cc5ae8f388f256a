"""Decides the rows and columns of a diagram's stress test, how long its faults last, and how many seeds it can afford."""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from math import ceil

from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.recordings.recording import Recording
from simulator.studies.question import edits, faults
from simulator.studies.question.guesses import AS_DRAWN
from simulator.studies.question.recovery_setup import uses_recorded_work
from simulator.studies.question.trials import AUTOSCALING_WARM_UP_S, Lab, get_diagram, trial_document
from simulator.studies.stress.diagram import suite
from simulator.studies.stress.diagram.records import ComponentsPlan, Details, PlannedRow, TimedTest, Timing
from simulator.studies.stress.diagram.trials import FOLLOWED_SEEDS, build_drawn, list_variants
from simulator.studies.stress.request import StressRequest
from simulator.studies.stress.suite import OWN, PlannedTest, SuiteTest, list_given_actions, read_actions, select_tests
from simulator.studies.study import Limits
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.options.assumptions import get_assumed
from simulator.systems.architecture.options.diagram import Drawn, Link
from simulator.systems.architecture.options.names import valid_name
from simulator.systems.architecture.translation.publications import publications

FAULT_S, SHORT_FAULT_S, MAX_FAULT_S, WARM_UP_S = 40, 8, 600, 10
FAULT_REQUESTS = 400
"""Under light load a fault lasts for this many requests."""
HORIZON_UNITS, SHORT_HORIZON_UNITS = 200, 50
"""The first is that of a recovery map."""
MAX_EVENTS, RUN_EVENTS = 40_000_000, 100_000
"""The estimated events of a table, and the fixed cost of one run in events. Together they keep a table within about 25 s of CPU time."""


def plan_components(document: ScenarioDocument, request: StressRequest, inputs: Mapping[str, Recording], limits: Limits) -> ComponentsPlan:
    """Raises Mistake if the diagram cannot be tested, or the request does not suit it."""
    config = build_drawn(document, request).config
    _check(config, request)
    rows, chosen = _list_rows(config), select_tests(list_available(document), request)
    events_per_s = Lab(document, inputs).events_per_s(config)
    rate, settle_s = estimate_rate(config, events_per_s), _estimate_settling_s(config)
    variants = [AS_DRAWN, *list_variants(document, request)]
    for number, (seeds, fault_s) in enumerate(_list_sizes(request, limits, rate, settle_s)):
        timing = _lay_out(document, config, fault_s)
        tests = [_time_test(document, test, timing) for test in chosen]
        spans_s = _list_spans_s(rows, tests)
        runs = seeds + min(seeds, FOLLOWED_SEEDS) * len(variants[1:])
        events = runs * sum(RUN_EVENTS + span_s * events_per_s for span_s in spans_s)
        is_reduced = number > 0
        if events <= MAX_EVENTS and seeds * rate * timing["end_s"] <= limits.cell_requests:
            break
    _check_actions(document, request, tests)
    details = Details(
        rows=rows,
        tests=tests,
        timing=timing,
        settle_s=settle_s,
        horizon_units=HORIZON_UNITS if events <= MAX_EVENTS else SHORT_HORIZON_UNITS,
        seeds=[*range(request.first_seed, request.first_seed + seeds)],
        variants=variants,
        is_reduced=is_reduced,
    )
    given = request.model_dump(mode="json", exclude_unset=True)
    return ComponentsPlan(
        subject="components", request=given, runs=runs * len(spans_s), requests=runs * sum(spans_s) * rate, details=details
    )


def _check(config: Config, request: StressRequest) -> None:
    if all(clients.hostile for clients in config.clients):
        raise Mistake("document", N_("The diagram needs clients that are not malicious."))
    if uses_recorded_work(config):
        raise Mistake("document", N_("A stress test needs a steady load, but this diagram takes its service times from a recording."))
    for field in ("strategies", "all_strategies", "proxy"):
        if getattr(request, field):
            raise Mistake(field, Phrase(N_("{field} applies only to the stress test of a load balancer."), field=field))


def _list_rows(config: Config) -> list[PlannedRow]:
    """Functions and queues are managed services: they have no instance that could fail alone."""
    whole = PlannedRow(name=valid_name("system", [part.name for part in config.parts]), kind="", instances=0, holds_keys=False)
    return [whole, *(_plan_row(part) for part in config.parts if part.kind != "clients")]


def _plan_row(part: Drawn) -> PlannedRow:
    holds_keys = part.kind == "cache" and part.hit_share is None
    row = PlannedRow(name=part.name, kind=part.kind, instances=getattr(part, "instances", 0), holds_keys=holds_keys)
    if assumed := get_assumed(part):
        row["assumed"] = assumed
    return row


def list_available(document: ScenarioDocument) -> list[SuiteTest]:
    """The standard tests that apply to a diagram."""
    has_cache = any(row["holds_keys"] for row in _list_rows(get_diagram(document)))
    return [test for test in suite.SUITE if (test.key != suite.FLUSH or has_cache) and (test.key != OWN or document.actions)]


def estimate_rate(config: Config, events_per_s: float) -> float:
    """Requests per second. Where the options do not give it, a request is taken to be ten events."""
    rates = [getattr(clients.arrivals, "rate_per_s", 0.0) for clients in config.clients if not clients.hostile]
    return sum(rates) if all(rates) else events_per_s / 10


def _estimate_settling_s(config: Config) -> float:
    """Until a fault is detected, a database has failed over, an autoscaler has added instances, and the last attempt has timed out."""
    waits_ms = [(link.timeout_ms or 0) * link.tries for link in (Link(), *config.links)]
    reactions_s = [0.0]
    for part in config.parts:
        if part.kind == "store" and part.instances > 1:
            reactions_s.append(part.failover_s)
        elif part.kind == "service":
            reactions_s += [probe.period_s * probe.failure_threshold for probe in (part.readiness_probe, part.liveness_probe) if probe]
            reactions_s += [part.autoscaling.sync_s + part.autoscaling.startup_s] if part.autoscaling else []
    return (config.detection_ms + max(waits_ms)) / 1000 + max(reactions_s)


def _list_sizes(request: StressRequest, limits: Limits, rate: float, settle_s: float) -> Iterator[tuple[int, float]]:
    """(seeds, the length of a fault), from the most expensive. The last quarter of a fault begins after everything has settled."""
    needed_s = min(MAX_FAULT_S, 8 * ceil(max(SHORT_FAULT_S, 1.5 * settle_s, FAULT_REQUESTS / rate) / 8))
    usual_s = request.fault_s or max(FAULT_S, needed_s)
    fewest = request.seeds or min(limits.seeds, FOLLOWED_SEEDS)
    for seeds in range(request.seeds or limits.seeds, fewest - 1, -1):
        yield seeds, usual_s
    for fault_s in () if request.fault_s else range(int(usual_s) - 8, needed_s - 1, -8):
        yield fewest, fault_s
    if fewest > 2 and not request.seeds:
        yield 2, request.fault_s or needed_s


def _lay_out(document: ScenarioDocument, config: Config, fault_s: float) -> Timing:
    """The fault takes two thirds of the measured time, unless an invariant is checked only later than that."""
    warm_s = max(WARM_UP_S, document.warm_up_s, AUTOSCALING_WARM_UP_S * edits.autoscales(config))
    until_s = warm_s + fault_s * 9 / 8
    after_s = max(fault_s * 3 / 8, min(MAX_FAULT_S, _estimate_audit_s(config)))
    return Timing(warm_s=warm_s, from_s=warm_s + fault_s / 8, until_s=until_s, end_s=until_s + after_s)


def _estimate_audit_s(config: Config) -> float:
    """From the end of a fault until sagas and dual writes have been checked, which waits for their grace period."""
    periods_s = [*(group.within_s for group in config.agreements), *(found.step.within_s for found in publications(config.parts))]
    return ceil(max(periods_s) + config.detection_ms / 1000 + 1) if periods_s else 0.0


def _time_test(document: ScenarioDocument, test: PlannedTest, timing: Timing) -> TimedTest:
    actions = list_given_actions(document, test)
    is_lasting = any(fault.kind not in ("deploy", *faults.SCALINGS) for fault in faults.in_force(actions))
    if actions:
        first_s, last_s = actions[0].at_ns / S, actions[-1].at_ns / S
        end_s = max(document.duration_s, last_s + (timing["end_s"] - timing["until_s"]) * (last_s >= document.duration_s))
        timing = Timing(warm_s=min(document.warm_up_s, first_s), from_s=first_s, until_s=end_s if is_lasting else last_s, end_s=end_s)
    elif test["key"] == suite.FLUSH:
        timing = timing | {"until_s": timing["from_s"]}
    stored = [action.document() for action in actions]
    return TimedTest(key=test["key"], title=test["title"], params=test["params"], actions=stored, timing=timing, is_lasting=is_lasting)


def _list_spans_s(rows: list[PlannedRow], tests: list[TimedTest]) -> list[float]:
    """The length of one run of each cell."""
    keys = [test["key"] for test in tests]
    return [test["timing"]["end_s"] for row in rows for test in tests if suite.applies(test, row, row["instances"], keys)]


def _check_actions(document: ScenarioDocument, request: StressRequest, tests: list[TimedTest]) -> None:
    """Validates the scenario of each custom test."""
    drawn = build_drawn(document, request)
    for index, test in enumerate(tests):
        if test["actions"] and test["key"] != OWN:
            trial = replace(drawn, actions=read_actions(test["actions"]), duration_s=test["timing"]["end_s"])
            try:
                parse(trial_document(document.document(), trial.overrides()))
            except Mistake as mistake:
                raise Mistake(f"tests.{index}.{mistake.field}", mistake.sentence) from None
