"""Answers about diagrams with unknown limits, with connection pools, and near saturation."""

import re
from math import log

import pytest

from simulator.scenarios import library
from simulator.scenarios.document import parse
from simulator.studies.experiment.axes import options
from simulator.studies.experiment.verdict import findings
from simulator.studies.question import guesses, plan, trials
from simulator.studies.question import request as questions
from simulator.studies.question.trials import situation
from simulator.studies.question.verdict.doubts import agree
from simulator.studies.question.verdict.limits import is_unrecorded
from simulator.studies.question.verdict.recovery_range import RecoveryMap
from simulator.studies.question.verdict.report import final_answer, question_report
from tests.studies import experiments
from tests.studies.questions import FORMER_CALIBRATION, answer, finished, pooled, report, scenario, service, single, users

pytestmark = pytest.mark.slow

UNKNOWN_POOL = {"min_pool_size": 4}
RETRIES = {"timeout_ms": 1000, "tries": 3}
POOL = "the connection pool from orders to db"
SAMPLED = {"write": {"law": "empirical", "mean_ms": 120, "samples": "60 120 180"}}


@pytest.fixture(autouse=True)
def _short_trials(monkeypatch):
    """A few thousand requests tell these answers apart. test_questions.py has trials of the full length."""
    monkeypatch.setattr(trials, "MAX_EVENTS", 80_000)


def titles(found, kind: str) -> list[str]:
    return [finding.title for finding in found.findings if finding.kind == kind]


def figures(pattern: str, text: str) -> list[float]:
    return [float(figure.replace(",", "")) for figure in re.search(pattern, text).groups()]


def test_the_worse_variant_has_the_lower_bounds_of_only_the_unknown_limits():
    db = {"guessed": ["cores"], "min_cores": 7}
    raw = pooled(pool=UNKNOWN_POOL, gateway={"min_threads": 9, "min_cores": 2}, orders={"threads": 16, "min_threads": 5}, db=db)
    document = parse(raw)
    question = questions.checked(document, "capacity")
    found = plan.guesses_of(document, question), guesses.WORSE, plan.limits_of(document, question)
    config = guesses.varied(situation(document), *found).config
    _users, gateway, orders, database = config.parts
    assert (gateway.threads, gateway.cores, orders.threads, database.cores, config.links[-1].pool_size) == (9, 4, 16, 7, 4)


@pytest.mark.proof
def test_capacity_is_a_range_from_the_lower_bound_and_names_the_setting():
    found = report(pooled(pool=UNKNOWN_POOL, gateway={"min_threads": 1000}, db={"cores": 20}), "capacity")
    low, high = figures(r"can take between ([\d.]+) and ([\d.]+) req/s\.$", found.headline)
    assert 0.8 * 4 / 0.12 < low < 4 / 0.12 and 0.9 * 20 / 0.12 < high < 20 / 0.12
    assert (found.severity, found.outcome) == ("undecided", "range")
    assert titles(found, "settle")[0].startswith(f"One setting would settle it: {POOL}, ")


@pytest.mark.proof
def test_traces_are_advised_a_little_above_the_low_end_of_a_capacity():
    found = report(pooled(pool=UNKNOWN_POOL, gateway={"min_threads": 4}, db={"cores": 20}), "capacity")
    (low,), (advised,) = figures(r"between ([\d.]+) and", found.headline), figures(r"at about ([\d.]+) req/s$", titles(found, "settle")[0])
    assert low < advised < 1.3 * low


@pytest.mark.proof
def test_traces_that_may_be_a_sample_get_no_confident_yes():
    sampled = pooled(2, {"min_pool_size": 10}, users={"guessed": ["arrivals"]})
    for found in (report(sampled, "slower", "db"), report(sampled, "size", "orders"), report(sampled, "recovery", lengths_s=[2])):
        assert (found.severity, found.outcome) == ("undecided", "unknown")
        assert found.headline.startswith("Cannot tell. If the traces hold every request, then ")
        assert titles(found, "settle") == ["To settle it, import the traces again with their sampling rate, or enter the real load"]
    assert report(sampled, "down", "db").severity == "failure"
    assert report(pooled(2, users={"guessed": ["arrivals"]}), "slower", "db").severity == "ok"  # not from traces


@pytest.mark.proof
def test_nothing_is_left_to_settle_if_every_variant_misses_the_slo():
    found = report(pooled(20, UNKNOWN_POOL) | {"objective": {"below_ms": 400}}, "slower", "db")
    assert "the SLO is missed, with results from" in found.headline and not titles(found, "settle")


@pytest.mark.proof
def test_a_pool_is_named_last_among_the_possible_bottlenecks():
    found = report(pooled(db={"cores": 8, "guessed": ["cores"], "min_cores": 4}, pool={"pool_size": 4}), "capacity")
    assert found.headline.endswith(f"Cannot tell what saturates first: db or {POOL}.")


@pytest.mark.proof
def test_no_single_setting_is_promised_if_another_limit_binds_next():
    found = report(pooled(17, UNKNOWN_POOL, gateway={"min_threads": 4}), "slower", "db")
    assert found.headline.startswith("Cannot tell. With no other faults, if db is 2× slower, the SLO may be met (p99 ")
    (settle,) = titles(found, "settle")
    assert settle.startswith("To settle it, enter the real limits, starting with ") and settle.endswith("recorded at 34 req/s or more")


@pytest.mark.proof
def test_there_is_no_verdict_while_a_variant_is_missing():
    document, question, found = finished(pooled(2, {"min_pool_size": 10}), "size", "orders")
    pending, done = (question_report(document, question, tasks) for tasks in ({plan.Task(): found[plan.Task()]}, found))
    assert (pending.severity, pending.outcome) == ("undecided", "pending")
    assert pending.headline == (
        "Cannot tell. With unknown limits assumed to be high enough and no faults, orders needs 1 instance, as it has now. "
        "The runs that check this answer are incomplete."
    )
    assert done.severity == "ok" and done.headline.startswith("With unknown limits and no faults, orders needs 1 instance")
    assert done.warnings == ("Unknown limits: the connection pools of orders. With the limits at their lower bounds: 1 instance.",)


@pytest.mark.proof
def test_losing_one_instance_is_not_called_safe_if_the_other_may_be_too_small():
    found = report(pooled(40, UNKNOWN_POOL, orders={"instances": 2}), "down", "orders")
    assert "Cannot tell whether the SLO is met with one of its instances down" in titles(found, "note")
    assert not any(title.endswith("the SLO is met") for title in titles(found, "note"))


@pytest.mark.proof
def test_equal_capacities_with_other_bottlenecks_do_not_name_one():
    parts = [users(20), service("front", 19, {"do": "call", "part": "back"}, cores=2), service("back", 10, guessed=["cores"], min_cores=1)]
    parts[2]["cores"] = 2
    found = report(scenario(parts, objective={"below_ms": 900}), "capacity")
    assert found.headline.endswith("Cannot tell what saturates first: front or back.")


@pytest.mark.proof
def test_an_import_of_an_earlier_release_gets_no_confident_yes():
    raw = pooled(pool={}, db=SAMPLED) | {"calibration": FORMER_CALIBRATION}
    for found in (report(raw, "slower", "db"), report(raw, "recovery", lengths_s=[2])):
        assert found.severity == "undecided" and found.headline.startswith("Cannot tell. With ")
        assert "Import its traces again" in found.warnings[0]
    known = report(pooled(5, {"pool_size": 4, "inferred": ["pool_size"]}, db=SAMPLED), "slower", "db")
    assert known.severity == "ok" and f"Limits inferred from queueing in the traces: {POOL} (4)" in known.assumptions


@pytest.mark.proof
def test_a_storm_that_needs_the_unknown_pool_is_not_denied():
    tasks = finished(pooled(pool=UNKNOWN_POOL, call=RETRIES), "recovery", lengths_s=[10], disturbance="slower", slowdown=5)
    found = RecoveryMap(*tasks)
    assert found.results[guesses.AS_DRAWN]["kind"] == "recovers" and found.report.outcome == "unknown"
    assert found.report.headline.startswith("Cannot tell. In the worst case tried, if db slows to 20 % for 10 s or longer")
    assert POOL in titles(found.report, "settle")[0] and found.marked_rows(False)[0][0]["uncertain"]


@pytest.mark.proof
def test_a_small_bound_in_front_of_the_retries_does_not_hide_the_storm():
    raw = pooled(pool=UNKNOWN_POOL, call=RETRIES | {"min_pool_size": 4}, gateway={"min_threads": 4})
    found = RecoveryMap(*finished(raw, "recovery", lengths_s=[10], disturbance="slower", slowdown=5))
    assert [found.results[variant]["kind"] for variant in (guesses.AS_DRAWN, guesses.WORSE)] == ["recovers"] * 2
    assert found.report.outcome == "unknown" and "a retry storm keeps" in found.report.headline


@pytest.mark.proof
def test_recoveries_of_different_lengths_are_a_range():
    document, question, tasks = finished(pooled(pool=UNKNOWN_POOL), "recovery", lengths_s=[20], disturbance="pause")
    found = question_report(document, question, tasks)
    low, high = figures(r"take between (\d+) s and (\d+) s to recover", found.headline)
    assert low <= 2 and high == pytest.approx(20 * 15 / (4 / 0.12 - 15), rel=0.3) and found.severity == "undecided"

    row, tasks[plan.Task()] = tasks[plan.Task(row=0)], tasks[plan.Task()] | {"is_sensitive": True}
    pending = question_report(document, question, tasks).headline
    assert re.fullmatch(r"Cannot tell\. With unknown limits assumed .* the system recovers within \d+ s\. .* are incomplete\.", pending)
    tasks |= {plan.Task(plan.SLOWER, 0): [cell | {"state": "never"} for cell in row], plan.Task(plan.FASTER, 0): row}
    close = question_report(document, question, tasks)
    assert close.headline == f"Too close to call. {found.headline} With 5 % more service time: no recovery after a disturbance of 20 s."
    assert close.outcome == "marginal" and titles(close, "settle") == titles(found, "settle")


@pytest.mark.proof
def test_margins_are_those_of_mm1_and_withhold_a_yes_that_they_flip():
    document, question, found = finished(single(41.5, objective={"below_ms": 650}), "slower", "api")
    margins = found[plan.Task()]["margins"]
    expected = [1000 * log(100) / (50 / factor - 41.5) for factor in (1.05, 0.95)]
    assert [margins[side]["value"] for side in ("slower", "faster")] == pytest.approx(expected, rel=0.2)
    final = final_answer(document, question, found)
    assert final["tone"] == "warning" and re.fullmatch(
        r"Too close to call\. .* With 5 % more service time: .* SLO missed\.", final["sentence"]
    )
    assert "margins" not in answer(single(35), "slower", "api")


@pytest.mark.proof
def test_the_capacity_of_a_pool_and_its_margins():
    found = answer(pooled(), "capacity")
    assert found["sentence"].endswith(f"The first to saturate is {POOL}.")
    slower, faster = (found["margins"][side]["value"] / found["result"]["value"] for side in ("slower", "faster"))
    assert 0.9 < slower < 0.98 and 1.02 < faster < 1.1


@pytest.mark.proof
def test_a_loose_slo_does_not_accept_a_full_pool(monkeypatch):
    monkeypatch.undo()  # only a trial of the full length tells 98 % from 99 % of the capacity
    raw = pooled(pool={"pool_size": 4, "pool_timeout_ms": None}) | {"objective": {"below_ms": 100_000}}
    assert 0.93 < answer(raw, "capacity")["result"]["value"] / (4 / 0.12) <= 0.985


@pytest.mark.proof
def test_sizing_follows_littles_law_where_connections_are_the_limit():
    pool, orders = (answer(pooled(40), "size", name) for name in ("db", "orders"))
    assert pool["sentence"] == "orders needs a pool of 6 connections to db; it has 4."  # 4.8 are in use
    assert pool["change"]["config"]["links"][-1]["pool_size"] == 6
    assert orders["result"]["value"] == 2 and "a pool of 6 connections" in orders["notes"][0]
    threads = answer(pooled(40, {}, orders={"threads": 4}), "size", "orders")
    assert threads["result"]["value"] == 2 and "6 threads per instance" in threads["notes"][0]


@pytest.mark.proof
def test_sizing_knows_that_scaling_out_exhausts_the_database():
    raw = pooled(40, orders={"instances": 8}, db={"connections": 20})
    assert answer(raw, "size", "db")["sentence"] == "db needs a limit of 32 connections; it has 20."
    assert answer(raw, "size", "orders")["sentence"] == "orders needs only 2 instances; it has 8."


@pytest.mark.proof
def test_a_connection_limit_has_room_for_the_pools_of_the_most_instances():
    raw = library.builtin()["architecture-max-connections"].document()  # pools of 20, and up to 10 instances
    assert answer(raw, "size", "postgresql")["sentence"] == "postgresql needs a limit of 200 connections; it has 100."


@pytest.mark.proof
def test_a_slowdown_overloads_the_pool_and_an_acquisition_timeout_ends_the_storm():
    raw = pooled(call=RETRIES)
    setup = answer(raw, "recovery")
    assert (setup["component"], setup["disturbance"]) == ("db", "slower") and 4 / 0.12 / setup["slowdown"] <= 15 / 2
    found = report(raw, "recovery", lengths_s=[10], mitigation="load_shedding", limits={"orders → db": setup["limits"]["orders → db"]})
    assert found.outcome == "never" and titles(found, "mitigation")[0].startswith("With load shedding it recovers")


@pytest.mark.proof
@pytest.mark.parametrize("propagates", [True, False])
def test_a_recovery_names_the_deadline_setting(propagates):
    found = report(pooled(users={"patience_ms": 1000, "propagates_deadline": propagates}), "recovery", lengths_s=[2])
    assert found.assumptions[-1].startswith("Deadline propagation:" if propagates else "No deadline propagation:")
    assert found.outcome == "recovers" and any("may not recover" in title for title in titles(found, "deadline")) == propagates


@pytest.mark.proof
def test_without_timeouts_a_disturbance_outlasts_a_request():
    raw = scenario([users(5), service("api", 800, cores=10)], [{"source": "users", "target": "api", "timeout_ms": None}])
    assert answer(raw, "recovery")["time_unit_s"] >= 0.8 * log(100)


@pytest.mark.proof
def test_the_size_of_a_pool_depends_on_the_unknown_cores_of_its_database():
    db = {"guessed": ["cores"], "min_cores": 4}  # 4.8 are in use
    pool = report(pooled(40, db=db), "size", "db")
    assert pool.outcome == "unknown" and "a pool of 6 connections" in pool.headline and "the cores of db" in pool.warnings[0]
    cores = report(pooled(40, {"pool_size": 100}, db=db), "size", "db")
    assert (cores.outcome, cores.warnings) == ("count", ()) and "db needs 6 cores" in cores.headline


@pytest.mark.parametrize(("kind", "expected"), [("unstable", True), ("unprocessed", True), ("late", False)])
def test_overloads_agree_whatever_their_p99(kind, expected):
    assert agree({"kind": kind, "value": 900}, {"kind": kind, "value": 30_000}) == expected
    assert not agree({"kind": kind, "value": 900}, {"kind": "met", "value": 900})


THREADS = {"gateway": {"threads": 8}, "orders": {"threads": 8}}


@pytest.mark.parametrize(
    ("raw", "calibration", "expected"),
    [
        (pooled(pool={}, db=SAMPLED), None, False),
        (pooled(pool={}, db=SAMPLED | {"guessed": ["cores"]}), None, True),
        (pooled(pool={}, db={"guessed": ["cores"]}), None, False),
        (pooled(pool={}, **THREADS), FORMER_CALIBRATION, True),
        (pooled(call={"pool_size": 8}), FORMER_CALIBRATION, True),
        (pooled(call={"pool_size": 8}, **THREADS), FORMER_CALIBRATION, False),
        (pooled(pool={}), FORMER_CALIBRATION | {"limits_examined": True}, False),
    ],
)
def test_only_a_former_import_that_lacks_limits_is_unrecorded(raw, calibration, expected):
    assert is_unrecorded(parse(raw | {"calibration": calibration})) == expected


def test_lower_bounds_are_no_axes():
    raw = pooled(pool=UNKNOWN_POOL, gateway={"min_threads": 9, "min_cores": 2, "guessed": ["cores"]})
    names = {option["path"].rpartition(".")[2] for option in options(parse(raw))}
    assert "cores" in names and not names & {"min_threads", "min_cores", "min_pool_size"}


@pytest.mark.parametrize("pool, is_marked", [(UNKNOWN_POOL, True), ({"pool_size": 4}, False)])
def test_an_experiment_assumes_that_unknown_limits_are_high_enough(pool, is_marked):
    document = parse(pooled(2, pool) | {"duration_s": 5})
    axes = [{"path": "parts.0.arrivals.rate_per_s", "values": [1, 2]}]
    wanted, cells = experiments.grid(document, axes=axes, seeds=2, warm_up_s=0)
    assumed = experiments.report_of(document, wanted, findings.answer(document, wanted, cells), cells).assumptions
    assert ("Unknown limits assumed to be high enough" in assumed) == is_marked
