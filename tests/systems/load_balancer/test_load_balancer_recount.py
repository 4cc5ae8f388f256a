"""A naive recount of the summary and the samples from the exported requests. It shares no code with the counters."""

from collections import Counter, defaultdict
from itertools import pairwise
from math import ceil, isnan

import pytest

from simulator.engine.action import Action
from simulator.engine.clock import MS, S
from tests.systems.load_balancer.faulty_runs import DURATION_NS, SEEDS, faulty_run, finish

BUCKET = 1 / 512
"""Relative width of a bucket of the latency histogram."""


def latencies_ms(rows):
    return sorted((row["done_ns"] - row["sent_ns"]) / MS for row in rows if row["outcome"] == "ok")


def percentile(ordered, per_mille):
    return ordered[ceil(len(ordered) * per_mille / 1000) - 1]


def check_counts_and_latencies(reported, rows, stable, seed):
    outcomes = Counter(row["outcome"] for row in rows)
    assert (reported["sent"], reported["ok"], reported["in_system"]) == (len(rows), outcomes.pop("ok", 0), outcomes.pop("in_system", 0)), (
        seed
    )
    assert +Counter(reported["outcomes"]) == outcomes, seed
    times, latency = latencies_ms(rows), reported["latency_ms"]
    if not times or not stable:
        assert latency["mean"] is latency["p99"] is latency["max"] is None, seed
        return
    assert (latency["mean"], latency["max"]) == pytest.approx((sum(times) / len(times), times[-1])), seed
    for name, per_mille in (("p50", 500), ("p90", 900), ("p99", 990), ("p99_9", 999)):
        assert latency[name] == pytest.approx(percentile(times, per_mille), rel=BUCKET), (seed, name)


@pytest.mark.proof
@pytest.mark.parametrize("some", SEEDS)
def test_summary_matches_exported_requests(some):
    for seed in some:
        run = faulty_run(seed)
        summary, span_ns = run.summary, DURATION_NS - run.warm_up_ns
        counted = [row for row in run.requests if row["sent_ns"] >= run.warm_up_ns]
        check_counts_and_latencies(summary, counted, summary["stable"], seed)
        for number, reported in enumerate(summary.get("classes", ())):
            check_counts_and_latencies(reported, [row for row in counted if row["class"] == number], summary["stable"], seed)
        answered = sum(row["outcome"] == "ok" and row["done_ns"] <= DURATION_NS for row in counted)
        assert summary["throughput_per_s"] == pytest.approx(answered * S / span_ns), seed
        present_ns = sum(overlap(row["sent_ns"], row["done_ns"], run.warm_up_ns) for row in run.requests)
        assert summary["little"]["l"] == pytest.approx(present_ns / span_ns), seed
        numbers = {row["k"] for row in counted}
        routed = Counter(row["server"] for row in run.attempts if row["server"] and row["k"] in numbers)
        assert +Counter({server["id"]: server["sent"] for server in summary["servers"]}) == routed, seed


def overlap(from_ns, until_ns, warm_up_ns=0):
    """The length of an interval's overlap with the measurement window. None is a time that was not reached."""
    if from_ns is None:
        return 0
    return max(0, min(DURATION_NS, DURATION_NS if until_ns is None else until_ns) - max(from_ns, warm_up_ns))


@pytest.mark.proof
@pytest.mark.parametrize("some", SEEDS)
def test_samples_match_exported_requests(some):
    for seed in some:
        run = faulty_run(seed)
        step_ns, sent, ended = int(run.samples[0]["t_ns"]), Counter(), defaultdict(list)
        for row in run.requests:
            sent[max(1, ceil(row["sent_ns"] / step_ns))] += 1
            if row["outcome"] != "in_system":
                ended[max(1, ceil(row["done_ns"] / step_ns))].append(row)
        # An action at the time of a sample runs after that sample, so the failures it causes are counted in the next one.
        acted = {ceil(action["at_ns"] / step_ns) + later for action in run.actions if action["at_ns"] % step_ns == 0 for later in (0, 1)}
        for number, sample in enumerate(run.samples, 1):
            if number in acted:
                continue
            times = latencies_ms(ended[number])
            assert (sample["sent"], sample["ok"], sample["failed"]) == (sent[number], len(times), len(ended[number]) - len(times)), (
                seed,
                sample,
            )
            if times:
                expected = (sum(times) / len(times), percentile(times, 500), percentile(times, 990))
                assert (sample["mean_ms"], sample["p50_ms"], sample["p99_ms"]) == pytest.approx(expected, rel=1e-6), (seed, sample)
            else:
                assert isnan(sample["mean_ms"]) and isnan(sample["p99_ms"]), (seed, sample)


@pytest.mark.parametrize(
    "more",
    [
        {},
        {"graceful_stop_s": 60},
        {"hedging": {"after_ms": 15, "cancel": "on_answer"}},
        {"retries": {"retries": 2, "try_timeout_ms": 30}, "timeout_ms": 80},
    ],
    ids=["plain", "graceful stop", "hedges", "retries"],
)
def test_utilisation_and_queues_match_exported_attempts(more):
    options = {
        "arrivals": {"law": "poisson", "rate_per_s": 600},
        "servers": [{"count": 4, "slots": 2}],
        "strategy": {"name": "random"},
    } | more
    faults = [
        Action(400 * MS + 1, "crash", "server-1", {}),
        Action(700 * MS + 1, "slow", "server-2", {"factor": 4}),
        Action(S + 1, "restart", "server-1", {}),
    ]
    run = finish(options, faults, warm_up_ns=S // 5)
    span_ns = DURATION_NS - run.warm_up_ns
    for index, server in enumerate(run.summary["servers"]):
        visits = [row for row in run.attempts if row["server"] == server["id"]]
        waits = [(row["at_server_ns"], row["depart_ns"] if row["start_ns"] is None else row["start_ns"]) for row in visits]
        busy_ns = sum(overlap(row["start_ns"], row["depart_ns"], run.warm_up_ns) for row in visits)
        assert server["utilisation"] == pytest.approx(busy_ns / (2 * span_ns))
        assert server["mean_queue"] == pytest.approx(sum(overlap(*wait, run.warm_up_ns) for wait in waits) / span_ns)
        for sample in run.samples[::37]:
            assert sample["servers"][index] == sum(
                begin <= sample["t_ns"] and (end is None or end > sample["t_ns"]) for begin, end in waits
            )
    assert run.summary["utilisation"] == pytest.approx(sum(server["utilisation"] for server in run.summary["servers"]) / 4)
    assert all(later["t_ns"] > earlier["t_ns"] for earlier, later in pairwise(run.samples))
