"""Which lane a comparison recommends: on the cases that once went wrong, and on seeded random scenarios with random faults."""

import json
import re
from dataclasses import replace
from functools import cache
from random import Random

import numpy as np
import pytest

import distviz
from simulator.engine.actor import Node
from simulator.engine.client_measure import ClientMeasure
from simulator.engine.clock import S
from simulator.engine.custom import hot_reload, script_systems
from simulator.engine.measure import Measure
from simulator.engine.protocol import actors
from simulator.engine.system import exchange
from simulator.judges.lateness import default_limit_ms
from simulator.parts.options import ActorConfig
from simulator.reports.comparison import comparison_report
from simulator.reports.headline import MAX_WORDS, count_words
from simulator.reports.lanes import Lanes
from simulator.reports.measures import SPREADS
from simulator.reports.result import Result
from simulator.scenarios import library, play
from simulator.scenarios.document import with_config
from simulator.scenarios.mistake import Mistake
from tests.reports.compared import balancer, run
from tests.reports.random_branches import random_journal

pytestmark = pytest.mark.slow

STRATEGIES = ("random", "round_robin", "least_connections", "power_of_two", "peak_ewma", "least_work_left")
PROTOCOLS = ("paxos-duel", "raft-split-vote", "store-sequential", "store-failover", "commit-one-transaction", "edge-qos-2-forgot")
FIRST_SEEDS = [str(seed) for seed in range(12)]


@cache
def random_lanes(seed: int) -> dict[str, Result]:
    """Two of three are load balancers, from idle to overloaded."""
    rng = Random(seed)
    if seed % 3:
        document = distviz.load_scenario(balancer(rng.choice((10, 40, 55, 70)))).document
        changes = {name: {"strategy": {"name": name}, "timeout_ms": rng.choice((None, 800))} for name in rng.sample(STRATEGIES, 4)}
    else:
        document = library.builtin_scenario(PROTOCOLS[seed // 3 % len(PROTOCOLS)])
        changes = {lane["title"]: lane["config"] for lane in document.lanes("en")}
    documents = {title: with_config(document, config) for title, config in changes.items()}
    journal = random_journal(next(iter(documents.values())), seed)
    try:
        return {title: run(lane, seed, journal) for title, lane in documents.items()}
    except Mistake:  # the lanes have different nodes
        return {title: run(lane, seed) for title, lane in documents.items()}


@pytest.mark.soak_except(*FIRST_SEEDS)
@pytest.mark.parametrize("seed", range(24))
def test_the_order_of_the_lanes_does_not_matter(seed):
    lanes = random_lanes(seed)
    report = comparison_report(lanes)
    assert count_words(report.headline) <= MAX_WORDS
    json.dumps(report.document(), allow_nan=False)
    for order in (reversed(lanes), Random(seed).sample([*lanes], len(lanes))):
        other = comparison_report({title: lanes[title] for title in order})
        assert (other.headline, other.severity, other.table("measures")) == (report.headline, report.severity, report.table("measures"))


@pytest.mark.soak_except(*FIRST_SEEDS)
@pytest.mark.parametrize("seed", range(24))
def test_a_lane_that_is_worse_in_every_measure_or_ideal_is_never_recommended(seed):
    lanes = random_lanes(seed)
    contest = Lanes([*lanes], [*lanes.values()]).contest
    rivals = [lane for lane, title in enumerate(lanes) if title != "least_work_left"]
    for winner in contest.conclusion.winners if contest.conclusion.evidence else ():
        assert winner in rivals
        for rival in rivals:
            pairs = [(scores.better, scores.values[rival], scores.values[winner]) for scores in contest.scores]
            leads = {better * (1 if other > own else -1) for better, other, own in pairs if None not in (other, own) and other != own}
            assert leads != {1}, (winner, rival)


def test_the_cure_of_a_retry_storm_is_no_trade_off():
    lanes = {lane["title"]: lane["config"] for lane in library.builtin_scenario("retry-storm").lanes("en")}
    report = distviz.compare("retry-storm", {title: lanes[title] for title in ("Three retries", "Load shedding")}).report
    assert report.headline == "“Load shedding” ends the outage: 3.0 % of requests failed or late instead of 77.0 %."
    assert report.conditions == "Assumptions: 2× the load from 20 s to 25 s."


def test_an_outage_that_decides_has_one_card():
    report = distviz.compare("log-silent-follower").report
    assert "without a success" in report.headline and [finding.kind for finding in report.findings] == ["outage"]


def test_overdue_requests_count_in_an_unstable_run():
    comparison = distviz.compare(balancer(90), ["round_robin", "random"])
    for title, row in ((row.name, row) for row in comparison.report.table("measures").rows):
        requests = comparison[title].requests.rows
        ages = [(request["done_ns"] or 30 * S) - request["sent_ns"] for request in requests]
        late, undecided = sum(age > S for age in ages), sum(not r["done_ns"] and age <= S for r, age in zip(requests, ages, strict=True))
        assert comparison[title].summary["failed"] == 0 and row.cells[0].value == pytest.approx(late / (len(ages) - undecided), abs=0.001)
    assert comparison.verdict.startswith("None keeps up")


def test_late_is_the_same_for_all_lanes_and_comes_from_the_slo():
    lanes = {"fast": {}, "slow": {"service.mean_ms": 300}}
    assert distviz.compare(balancer(5), lanes).report.late_ms == 5000
    report = distviz.compare(balancer(5, objective={"below_ms": 250}), lanes).report
    assert report.late_ms == 250 and report.basis.endswith("Late means over 250 ms, as in the SLO.")
    assert [default_limit_ms(ms) for ms in (0, 100, 101, 2000)] == [1000, 1000, 2000, 20_000]


def test_an_ideal_baseline_is_only_a_bound():
    report = distviz.compare(balancer(), ["least_work_left", "random", "least_connections"]).report
    assert report.headline.startswith("least_connections is better") and "least_work_left is an ideal baseline" in report.basis
    assert [row.name for row in report.table("measures").rows] == ["least_connections", "random", "least_work_left (ideal baseline)"]
    assert distviz.compare(balancer(), ["least_work_left", "random"]).verdict.endswith("for the ideal baseline.")


def test_a_few_requests_are_too_noisy_and_equal_lanes_are_about_the_same():
    few = distviz.compare(balancer(5, duration_s=10), ["random", "least_connections"]).report
    assert few.outcome == "noisy" and few.headline.startswith("Too noisy to tell")
    assert distviz.compare(balancer(200, 5), {"a": {}, "b": {"timeout_ms": 60_000}}).report.outcome == "same"


def test_latency_does_not_hide_an_outage_that_all_lanes_have():
    crash = [{"at_ns": 10 * S, "kind": "crash", "target": f"server-{number}"} for number in range(6)]
    comparison = distviz.compare(balancer(actions=crash), ["random", "least_connections"])
    assert re.match(r"(All have )?6\d\.\d %.* failed or late; least_connections leads", comparison.verdict)


def test_a_loser_that_is_ahead_in_latency_is_named():
    """Rejecting whatever would have to queue is fast."""
    report = distviz.compare(balancer(45), {"queue": {}, "reject": {"servers": [{"count": 6, "queue_limit": 0}]}}).report
    assert report.headline.startswith("“queue” is better") and report.basis.startswith("“reject” is ahead in a lesser measure: a")


def test_the_noise_of_a_latency_is_that_of_exponential_samples():
    samples = np.random.default_rng(1).exponential(size=(1000, 2500))
    for path, values in {"latency_ms.p99": np.quantile(samples, 0.99, axis=1), "latency_ms.mean": samples.mean(axis=1)}.items():
        assert SPREADS[path] / 2500**0.5 == pytest.approx(1.96 * values.std() / values.mean(), rel=0.1)


def stop_early(document) -> Result:
    playing = play.prepare(document)
    for segment in playing.segments():
        if segment.until_ns >= 20 * S:
            break
    return Result(document, playing.summary(), playing.timeline(), stopped_ns=playing.now_ns)


def test_lanes_are_compared_over_the_time_that_all_of_them_ran():
    """The longer lane fails only after the other has stopped."""
    crash = [{"at_ns": 25 * S, "kind": "crash", "target": f"server-{number}"} for number in range(6)]
    document = distviz.load_scenario(balancer(actions=crash)).document
    report = comparison_report({"stopped": stop_early(document), "whole": run(document, None)})
    assert report.outcome in ("same", "noisy") and report.basis.startswith("The verdict compares the time that all lanes ran, 0 s to 20 s.")


def test_a_backlog_counts_against_a_lane_that_was_stopped_early():
    """Its successes are within 10 % of the other lane's."""
    stopped = stop_early(distviz.load_scenario(balancer(62)).document)
    ample = distviz.load_scenario(balancer(62), {"servers.0.count": 30}).document
    report = comparison_report({"six": stopped, "thirty": run(ample, None)})
    assert report.headline.startswith("“thirty” is better: a mean queue length of")


def test_runs_that_were_stored_without_late_counts_are_compared_by_failures_and_latency():
    comparison = distviz.compare(balancer(), ["random", "least_connections"])
    stored = {
        title: replace(lane.result, timeline={key: value for key, value in lane.result.timeline.items() if not key.startswith("late")})
        for title, lane in comparison.runs.items()
    }
    report = comparison_report(stored)
    assert report.late_ms is None and report.headline.startswith("least_connections is better: a p99 latency of")


class Config(ActorConfig):
    """How much one node counts."""

    count: int = 1


class Counter(Node[Config]):
    """Does nothing."""

    role = "counter"


@pytest.mark.parametrize(
    ("declared", "headline"),
    [
        ({"client_measures": (ClientMeasure("metrics.count", "{value} leftovers"),)}, "“few” is better: 2 leftovers instead of 9."),
        ({"measures": (Measure("metrics.count", better=1),)}, "“many” is better: “Count {x}” 9 instead of 2."),
    ],
)
def test_a_custom_system_declares_its_measures(declared, headline):
    texts = {"title": "Counter", "summary": "It counts.", "roles": {"counter": "Counter"}, "sources": (), "modelled": (), "left_out": ()}
    metrics = {"metrics": lambda world: [("count", "Count {x}", world.options.count, "")]}
    actors(key="counting", config=Config, **texts, **metrics, **declared)(lambda _config: {"counter-0": Counter})
    try:
        document = {"format": "distviz-scenario/1", "system": "counting", "duration_s": 1}
        assert distviz.compare(document, {"few": {"count": 2}, "many": {"count": 9}}).verdict == headline
    finally:
        exchange({"counting"}, {})
        script_systems._definitions.pop("counting", None)
        hot_reload.clear_derived()


def test_operations_that_never_finish_count_against_a_lane():
    crash = [{"at_ns": 5 * S, "kind": "crash", "target": "broker-1"}]
    scenario = {"format": "distviz-scenario/1", "system": "replicated_log", "duration_s": 25, "actions": crash}
    scenario["config"] = {"producers": {"partitioner": "keys"}}
    comparison = distviz.compare(scenario, {f"RF {count}": {"topics": {"replication_factor": count, "partitions": 3}} for count in (1, 3)})
    assert re.fullmatch(r"Trade-off: .*“RF 1” has \d\d hanging operations\.", comparison.verdict)
    assert comparison["RF 1"].causes.causes[0].key == "fault_0"


def test_identical_lanes_are_about_the_same():
    assert distviz.compare(balancer(5, duration_s=10), {"a": {}, "b": {}}).report.outcome == "same"


def test_a_planted_bug_that_did_not_show_is_named():
    scenario = {"format": "distviz-scenario/1", "system": "raft", "duration_s": 2}
    report = distviz.compare(scenario, {"sound": {}, "bug": {"faulty": "reads_without_asking"}}).report
    assert "“bug” has a planted bug that this run did not expose." in report.basis
