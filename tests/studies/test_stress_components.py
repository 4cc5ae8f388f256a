"""The stress test of a diagram, against ordinary runs, arithmetic and planted weaknesses."""

from statistics import fmean

import pytest

from simulator.scenarios import library
from simulator.scenarios.document import parse
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.play import simulate
from simulator.studies.stress.study import StressStudy
from simulator.studies.stress.tasks import SETUP
from tests.studies.computing import plan_study
from tests.studies.questions import S, exponential, pooled, scenario, service, single, storm, users
from tests.studies.stressed_diagrams import stress

pytestmark = pytest.mark.slow

SLO = {"below_ms": 500, "failure_share": 0.01}
SINGLE_POINT = "single point of failure"


def two_tiers(instances: int, rate: float = 40, **options: object) -> dict:
    """An instance of `back` serves 100 requests per second."""
    front = service("front", 1, {"do": "call", "part": "back"}, instances=2)
    parts = [users(rate), front, service("back", 10, instances=instances, **options)]
    links = [{"source": "users", "target": "front", "timeout_ms": None}, {"source": "front", "target": "back", "timeout_ms": None}]
    return scenario(parts, links, {"detection_ms": 100}, objective=SLO)


def queued(attempts: int) -> dict:
    """api → jobs → worker, which has one instance."""
    api = service("api", 1, {"do": "call", "part": "jobs"}, instances=2)
    parts = [users(20), api, {"kind": "queue", "name": "jobs", "target": "worker", "tries": attempts}, service("worker", 2)]
    return scenario(parts, objective=SLO)


@pytest.mark.soak_except("back-one_down", "system-none")
@pytest.mark.parametrize(("row", "test"), [("back", "one_down"), ("back", "slow"), ("front", "errors"), ("system", "none")])
def test_a_cell_is_the_mean_of_ordinary_runs_of_its_watched_scenario(row, test):
    found = stress(two_tiers(1), test, first_seed=7)
    watched, cell = found.watch(row, test), found.cell(row, test)
    verdicts = [simulate(watched, seed)["objective"] for seed in (7, 8)]
    assert watched.seed in (7, 8)
    assert cell.values["failed_or_late"].value == pytest.approx(fmean(1 - verdict["timely_share"] for verdict in verdicts), abs=1e-9)
    assert [verdict["met"] for verdict in verdicts] == [cell.state == "pass"] * 2 == [test == "none"] * 2


def test_a_single_instance_is_named_and_fails_the_requests_of_two_thirds_of_the_run():
    found = stress(two_tiers(1), "none", "one_down")
    assert found.headline.startswith(f"back is a {SINGLE_POINT};")
    assert found.cell("back", "one_down").values["failed_or_late"].value == pytest.approx(40 / 60, abs=0.03)
    assert found.cell("front", "one_down").state == "pass"
    assert (found.result.passed, found.result.focus) == (False, ("back", "one_down"))


def test_users_who_wait_out_a_crash_do_not_hide_a_single_point_of_failure():
    """They send nothing meanwhile, so hardly any request is late."""
    waiting = {"kind": "clients", "name": "users", "arrivals": {"law": "closed", "clients": 3, "think_ms": 50}, "patience_ms": None}
    link = {"source": "users", "target": "api", "tries": 100, "backoff_ms": 1000}
    found = stress(scenario([waiting, service("api", 1)], [link], objective=SLO), "one_down")
    assert simulate(found.watch("api", "one_down"))["objective"]["met"]
    assert (found.cell("api", "one_down").state, found.cell("api", "one_down").mark) == ("fail", SINGLE_POINT)


def test_a_violated_invariant_is_in_the_headline_and_in_the_watched_run():
    found = stress(library.builtin()["architecture-outbox"].document(), "all_down", fault_s=8)
    assert "invariant" in found.headline and "Dual-write consistency" in found.result.caveat
    assert (found.cell("events", "all_down").state, found.result.report.severity) == ("fail", "violation")
    assert simulate(found.watch("events", "all_down"))["breaches"]


def test_a_replicated_component_is_no_single_point_of_failure_and_passes_an_outage_by_recovering():
    found = stress(two_tiers(2), "one_down", "all_down")
    outage = found.cell("back", "all_down")
    assert found.headline.startswith(f"No {SINGLE_POINT};") and found.result.passed
    assert outage.state == "pass" and outage.values["failed_or_late"].value > 0.6


def test_replicas_without_spare_capacity_are_an_overload():
    cell = stress(two_tiers(2, rate=130), "one_down").cell("back", "one_down")
    assert (cell.state, cell.mark) == ("fail", "overload")
    backlog, spare = (130 - 100) * 40, 100 - 130 / 2  # the fluid model of the instance that stayed up
    assert cell.values["recovery"].value == pytest.approx(backlog / spare, rel=0.2)


def test_the_crash_of_a_database_hits_its_primary_until_it_fails_over():
    database = {"kind": "store", "name": "db", "instances": 2, "write": exponential(2), "failover_s": 6}
    api = service("api", 1, {"do": "call", "part": "db", "endpoint": "write"}, instances=2)
    cell = stress(scenario([users(40), api, database], objective=SLO), "one_down").cell("db", "one_down")
    assert cell.mark == "brief"
    assert cell.values["failed_or_late"].value == pytest.approx(6 / 60, abs=0.02)


def test_a_retry_storm_never_recovers_unless_it_has_a_retry_budget():
    slow = {"key": "slow", "params": {"factor": 4}}
    stormy = stress(storm(50), slow, fault_s=8)
    budgeted = stress(single(50, {"timeout_ms": 500, "tries": 3, "budget": 10}), slow, fault_s=8)
    assert "never recovers from a slowdown of api" in stormy.headline and stormy.cell("api", "slow").values["recovery"].text == "never"
    assert "never" not in budgeted.headline
    assert budgeted.cell("api", "slow").values["recovery"].value == pytest.approx((50 - 25) * 8 / (100 - 55), rel=0.5)


def test_retries_hide_errors():
    errors = {"key": "errors", "params": {"share": 0.3}}
    cells = [stress(single(40, {"tries": attempts}, objective=SLO), errors).cell("api", "errors") for attempts in (1, 2)]
    assert [cell.values["failed_or_late"].value for cell in cells] == pytest.approx([0.3 * 2 / 3, 0.3**2 * 2 / 3], rel=0.15)


def test_a_consumer_whose_messages_are_dead_lettered_is_a_single_point_of_failure_although_no_request_fails():
    found = stress(queued(attempts=1), "one_down")
    cell = found.cell("worker", "one_down")
    assert found.headline.startswith(f"worker is a {SINGLE_POINT};")
    assert (cell.state, cell.values["failed_or_late"].value) == ("fail", 0)
    assert "jobs" in cell.detail


def test_a_consumer_whose_messages_wait_shows_its_backlog():
    found = stress(queued(attempts=10_000), "one_down")
    cell = found.cell("worker", "one_down")
    assert (cell.state, cell.mark) == ("pass", "backlog")
    assert max(cell.chart.lines[0].values) == pytest.approx(20 * 40, rel=0.1)


def test_a_flush_overloads_a_database_that_is_sized_for_the_misses():
    api = service("api", 0.1, {"do": "call", "part": "cache", "endpoint": "read"})
    cache = {"kind": "cache", "name": "cache", "target": "db", "ttl_s": None}
    database = {"kind": "store", "name": "db", "cores": 1, "read": {"law": "deterministic", "mean_ms": 100}}
    links = [
        {"source": source, "target": target, "timeout_ms": None} for source, target in [("users", "api"), ("api", "cache"), ("cache", "db")]
    ]
    found = stress(scenario([users(100, things=1), api, cache, database], links, objective={"below_ms": 50, "percentile": 0.9999}), "flush")
    assert [row.key for row in found.result.rows if row.cells[0].values] == ["cache"]
    assert found.cell("cache", "flush").values["failed_or_late"].value > 0
    assert found.cell("db", "flush").state == "none" and "db" in found.result.caveat  # a warm cache hides it


def test_a_component_without_traffic_is_not_tested_and_is_named_as_such():
    raw = two_tiers(2)
    raw["config"]["parts"].append(service("unused", 1))
    found = stress(raw, "one_down")
    assert found.cell("unused", "one_down").state == "none"
    assert "unused" in found.result.caveat and "unused" not in found.headline


def test_a_diagram_that_fails_without_a_fault_is_offered_a_load_that_it_sustains():
    raw = single(150, objective=SLO)
    found = stress(raw, "none", "errors", fault_s=8)
    assert (found.result.report.outcome, found.result.passed, found.result.focus) == ("unhealthy", False, ("system", "none"))
    assert stress(raw, "none", **found.result.offer.change).result.passed


def test_the_faults_of_the_scenario_are_a_test_of_their_own():
    actions = [{"at_ns": 10 * S, "kind": "crash", "target": "api-0"}, {"at_ns": 16 * S, "kind": "restart", "target": "api-0"}]
    found = stress(single(40, objective=SLO, actions=actions), "none", "own")
    assert found.cell("system", "none").state == "pass"
    assert found.cell("system", "own").values["failed_or_late"].value == pytest.approx(6 / 30, abs=0.04)


def test_a_verdict_that_rests_on_a_guess_is_undecided():
    found = stress(two_tiers(2, guessed=["instances"]), "one_down")
    assert found.headline.startswith("With guessed values, ")
    assert [found.cell(row, "one_down").mark for row in ("front", "back")] == ["", "depends on guesses"]
    assert (found.result.passed, found.result.report.severity) == (None, "undecided")
    (finding,) = (finding for finding in found.result.report.findings if finding.kind == "guesses")
    assert "The answer depends on guessed values: the instances of back." in finding.detail


def test_a_failure_that_no_guess_changes_is_certain():
    found = stress(two_tiers(1, rate=10, guessed=["cores"]), "one_down")
    assert (found.result.passed, found.cell("back", "one_down").mark) == (False, SINGLE_POINT)


@pytest.mark.parametrize(("bound", "passed"), [(4, None), (100, True)])
def test_an_unknown_limit_is_also_tried_at_its_lower_bound(bound, passed):
    """A database at half its speed keeps 20 × 0.24 = 4.8 connections busy."""
    raw = pooled(20, {"min_pool_size": bound}) | {"objective": {"below_ms": 2000}}
    found = stress(raw, {"key": "slow", "params": {"factor": 2}})
    assert found.headline.startswith("With unknown limits, ") and found.cell("db", "slow").state == "pass"
    assert found.result.passed is passed


def test_there_is_no_verdict_until_the_variants_are_done():
    found = stress(two_tiers(2, guessed=["instances"]), "one_down", fault_s=8)
    drawn = {task: result for task, result in found.results.items() if not task.variant}
    study = StressStudy(found.document, found.plan)
    for results in ({}, {SETUP: found.results[SETUP]}, drawn):
        partial = study.conclude(results)
        assert (partial.report, partial.passed) == (None, None) and study.list_tasks(results).tasks
    with pytest.raises(Mistake):
        study.watch({SETUP: found.results[SETUP]}, "back", "one_down")


def test_a_busy_diagram_gets_fewer_runs_and_says_so():
    light, busy = (parse(single(rate, options={"cores": 1000})) for rate in (50, 50_000))
    usual, reduced = (plan_study(StressStudy, document).conclude({}) for document in (light, busy))
    assert (usual.seeds, usual.fault_s) == (10, 40)
    assert reduced.seeds < 10 and reduced.fault_s < 40
    assert "fewer or shorter" in reduced.basis and "fewer or shorter" not in usual.basis


@pytest.mark.parametrize(
    ("given", "field"),
    [
        ({"tests": ["flush"]}, "tests.0.key"),
        ({"tests": ["slow", "slow"]}, "tests.1.key"),
        ({"tests": [{"key": "slow", "params": {"factor": 0}}]}, "tests.0.params.factor"),
        ({"tests": [{"key": "mine", "actions": [{"at_ns": S, "kind": "crash", "target": "nobody-0"}]}]}, "tests.0.actions.0.target"),
        ({"proxy": "nginx"}, "proxy"),
        ({"all_strategies": True}, "all_strategies"),
    ],
)
def test_a_request_that_does_not_suit_the_diagram_names_its_field(given, field):
    with pytest.raises(Mistake) as raised:
        plan_study(StressStudy, parse(single(40)), given)
    assert raised.value.field == field
