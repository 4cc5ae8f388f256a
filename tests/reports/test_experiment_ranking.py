"""Which strategy is best for six servers: healthy, with a crash and with a slow server. Real runs, recounted from their requests."""

import re

import pytest

import distviz
from simulator.reports.headline import MAX_WORDS, count_words
from simulator.runs.access import Who
from simulator.runs.experiments.creation import proposed_experiment
from tests.runs.conftest import who  # noqa: F401 (a fixture)
from tests.studies.experiments import finding, ranks

SIX_SERVERS = {"servers.0.count": 6, "arrivals.rate_per_s": 42}
CRASH = {"at_ns": 15 * 10**9, "kind": "crash", "target": "server-0"}
SLOW = {"at_ns": 15 * 10**9, "kind": "slow", "target": "server-0", "params": {"factor": 5}}
STRATEGIES = ["random", "round_robin", "least_work_left", "join_idle_queue", "peak_ewma", "least_connections", "least_response_time"]
pytestmark = pytest.mark.slow


def run(strategies, *actions, **more):
    return distviz.experiment("calm", {"strategy.name": strategies}, options=SIX_SERVERS, actions=actions, jobs=1, **more)


def vary(axes, *actions):
    return distviz.experiment("calm", axes, options=SIX_SERVERS, actions=actions, duration_s=30, seeds=3, jobs=1)


@pytest.mark.parametrize(
    "path, value, changed", [("params.factor", 20, {"params": {"factor": 20}}), ("at_s", 2.5, {"at_ns": 2_500_000_000})]
)
def test_a_varied_fault_gives_the_numbers_of_the_scenario_that_has_it(path, value, changed):
    strategies = {"strategy.name": ["random", "least_connections"]}
    varied = vary({f"actions.0.{path}": [1, value], **strategies}, SLOW)
    assert varied.cells["failed_or_late"][2:] == vary(strategies, SLOW | changed).cells["failed_or_late"]
    assert varied.cells["failed_or_late"][:2] != varied.cells["failed_or_late"][2:]
    assert varied.summary["answer"]["compared"] == 1
    assert varied.report.assumptions == {"params.factor": (), "at_s": ("server-0 5× slower from 2.5 s",)}[path]  # nearest to the own value


def test_a_fault_whose_values_are_compared_is_no_assumption():
    assert vary({"actions.0.params.factor": [2, 20]}, SLOW).report.assumptions == ()


@pytest.mark.parametrize(
    "path, value, message",
    [
        ("actions.0.at_s", 30, "before the end of the run"),
        ("actions.0.at_s", "soon", "must be a time in seconds"),
        ("actions.0.params.factor", -1, "factor must be a number from"),
        ("actions.1.at_s", 1, "is not an option of this scenario"),
    ],
)
def test_a_wrong_value_of_a_fault_is_refused(path, value, message):
    with pytest.raises(distviz.DistvizError, match=message):
        vary({path: [1.5, value]}, SLOW)


@pytest.mark.parametrize("actions", [(), (CRASH,), (SLOW,)], ids=["healthy", "crash", "slow"])
def test_the_headline_names_a_deployable_winner(actions):
    found = run(STRATEGIES, *actions)
    *ranked, baseline = ranks(found.report).items()
    (winner, rank), shares = ranked[0], dict(zip(found.cells["strategy.name"], found.cells["failed_or_late"], strict=True))
    assert winner in ("Least connections", "Least response time") and rank in ("best", "leads")
    assert found.verdict.startswith(winner) and count_words(found.verdict) <= MAX_WORDS and "keeps up" not in found.verdict
    assert baseline == ("Least work left", "baseline") and "Least work left" not in found.verdict
    assert "Least work left" in finding(found.report, "ranking").detail
    assert ranked[-1] == ("Random", "worse") and shares["random"] == max(shares.values())
    assert found.overview["Strategy"][0] == winner and found.report.late_ms == 1000 and "Late means over 1 s" in found.report.basis


def test_a_noisy_straggler_does_not_tie_for_first():
    found = run(["client_side_weighted_round_robin", "peak_ewma", "least_response_time"], SLOW)
    assert [*ranks(found.report).values()] == ["best", "worse", "worse"] and found.verdict.startswith("Least response time is best")
    assert [*ranks(found.report)][-1] == "Client-side weighted round robin"


def test_the_default_error_limit_does_not_disqualify():
    found = run(["join_idle_queue", "least_connections"], CRASH)
    assert found.cells["served"] == [True, False] and found.verdict.startswith("Least connections is better")


@pytest.mark.parametrize("actions", [(), (SLOW,)], ids=["fast path", "unstable"])
def test_the_share_of_a_seed_equals_a_recount_of_its_run(actions):
    found = run(["round_robin"], *actions, seeds=2, duration_s=40, warm_up_s=0)
    options = SIX_SERVERS | {"strategy.name": "round_robin", "duration_s": 40, "warm_up_s": 0}
    requests, seed = distviz.simulate("calm", options, seed=1, actions=actions).requests, found.replications[0]
    in_time = sum(row["outcome"] == "ok" and row["latency_ms"] <= 1000 for row in requests)
    known = sum(row["done_ns"] is not None or row["sent_ns"] < 39 * 10**9 for row in requests)
    assert seed["stable"] == (not actions) and 0 < seed["failed_or_late"] == pytest.approx(1 - in_time / known, abs=1 / known)


def test_all_cells_share_the_highest_default_limit_or_that_of_the_slo():
    axes, short = {"service.mean_ms": [50, 150]}, {"seeds": 2, "duration_s": 5, "warm_up_s": 0, "jobs": 1}
    assert distviz.experiment("calm", axes, **short).report.late_ms == 2000
    found = distviz.experiment("calm", axes, objective="p99 <= 300 ms", **short)
    assert found.report.late_ms == 300 and found.cells["failed_or_late"] == pytest.approx([1 - share for share in found.cells["within"]])


@pytest.mark.django_db
def test_the_proposed_sizing_reaches_an_answer_that_can_be_deployed(who: Who):  # noqa: F811
    scenario = distviz.load_scenario("calm", {"servers.0.count": 4, "arrivals.rate_per_s": 24})
    sizing = proposed_experiment(scenario.to_dict(), who)["sizing"] | {"low": 2, "lost": 1}
    found = distviz.experiment(scenario, {"strategy.name": ["least_work_left", "round_robin"]}, sizing=sizing, jobs=1)
    ideal, needed = found.sizes["servers"]
    assert 4 <= ideal <= needed < sizing["high"] and count_words(found.verdict) <= MAX_WORDS
    assert found.verdict.endswith(f"keep p99 below 1,000 ms is {needed}, with Round robin.")


@pytest.mark.django_db
def test_the_proposed_sizing_keeps_the_targets_of_the_actions(who: Who):  # noqa: F811
    scenario = distviz.load_scenario("calm", {"arrivals.rate_per_s": 10}, actions=[CRASH | {"target": "server-6"}])
    sizing = proposed_experiment(scenario.to_dict(), who)["sizing"] | {"high": 8, "failure_share": 0.05, "percentile": 0.9}
    assert sizing["low"] == 7 and distviz.experiment(scenario, sizing=sizing, jobs=1).verdict.endswith("is at most 7.")
    assert distviz.experiment(scenario, sizing=sizing | {"low": 1}, jobs=1).verdict.endswith("is at most 7.")


def test_a_sizing_has_a_default_threshold_and_names_no_strategy_if_all_tie():
    found = distviz.experiment(
        "calm", {"strategy.name": ["least_connections", "haproxy_leastconn"]}, options=SIX_SERVERS, sizing={}, jobs=1
    )
    assert re.fullmatch(r"The minimum number of servers to keep p99 below 1,000 ms is \d+\.", found.verdict)


def test_a_sizing_says_when_the_error_rate_decides():
    found = distviz.experiment("calm", options=SIX_SERVERS, actions=[CRASH], sizing={"high": 24, "failure_share": 0}, seeds=5, jobs=1)
    assert (
        "At 24, the latency meets the SLO, but the error rate was not shown to be within 0 %."
        in found.summary["answer"]["sizes"][0]["said"]
    )
