"""The live figures in the segments agree with a recount from the exported calls, and with queueing theory."""

import numpy as np
import pytest

from simulator.engine.clock import S
from simulator.scenarios import play
from simulator.scenarios.document import parse
from simulator.systems.architecture.kernel.layout import LATENCY_BITS, LONGEST_LATENCY
from simulator.systems.architecture.tracing.sliding_p99 import SlidingP99
from tests.systems.architecture.diagrams import at_rate, built, chain, clients, constant, go, service
from tests.systems.architecture.figure_recount import Recount, builtin, p99_ms


def row_of(figures: dict, row: int) -> dict[str, np.ndarray]:
    """One row of the table, with the columns that were left out."""

    class Row(dict):
        def __missing__(self, _name):
            return np.zeros(1000)

    return Row({name: column.reshape(len(figures["t_ns"]), -1)[row].astype(float) for name, column in figures.items()})


@pytest.mark.proof
@pytest.mark.soak_except("retry-storm-20", "stolen-passwords-14")
@pytest.mark.parametrize(("key", "seconds"), [("retry-storm", 20), ("half-open", 30), ("hotel-search", 3), ("stolen-passwords", 14)])
def test_figures_match_a_recount_of_the_calls(key, seconds):
    document = builtin(key, seconds)
    recount, segments = Recount(document), list(play.prepare(parse(document)).segments())
    for number, segment in list(enumerate(segments))[1 :: len(segments) // 6]:
        row = row_of(segment.tables["figures"], number % 21)
        until_ns, span_ns = int(row["t_ns"][0]), int(row["span_ns"][0])
        assert span_ns == min(S, until_ns)
        for index, ends in enumerate(segment.tables["meta"]["figures"]["links"]):
            rates = {
                name: row[f"link_{column}"][index] * S / span_ns
                for name, column in (("rate", "sent"), ("retries", "retries"), ("attack_rate", "attack"), ("rejected", "rejected"))
            }
            errors = row["link_failed"][index] / row["link_ended"][index] if row["link_ended"][index] else None
            assert rates | {"errors": errors} == pytest.approx(recount.traffic(*ends, until_ns - span_ns, until_ns)), (ends, until_ns)
        for index, name in enumerate(recount.parts):
            found = {"p99_ms": row["p99_ms"][index] if row["served"][index] else None, "mean_ms": row["mean_ms"][index] or None}
            assert found == pytest.approx(recount.latency(name, until_ns - span_ns, until_ns)), (name, until_ns)


@pytest.mark.proof
@pytest.mark.soak_except("45")
@pytest.mark.parametrize("length", [3, 20, 45, 400])
def test_sliding_p99_equals_that_of_each_window_sorted(length):
    random, window, seen = np.random.default_rng(length), SlidingP99(3), []
    for first in range(0, 200, 20):
        samples = np.sort(random.integers(1, 21, random.choice([0, 30, 3000])))
        groups, latencies = random.choice(3, len(samples), p=[0.9, 0.1, 0]), random.integers(0, 50 + 40 * (first % 70), len(samples))
        seen += zip((first + samples).tolist(), groups.tolist(), latencies.tolist(), strict=True)
        times = np.arange(first, first + 21)
        inside = [[[ns for at, own, ns in seen if own == group and until - length < at <= until] for group in range(3)] for until in times]
        keys, ends = groups << LATENCY_BITS | LONGEST_LATENCY - latencies, np.searchsorted([at for at, *_rest in seen], times, "right")
        found = window.advance(keys, ends, np.array([[len(values) for values in row] for row in inside]))
        np.testing.assert_allclose(found / 1e6, np.array([[p99_ms(values) for values in row] for row in inside], float))


@pytest.mark.proof
def test_latency_parts_and_utilisation_match_queueing_theory():
    """M/M/1 at 60 % with a mean of 10 ms queues for 15 ms. The caller adds 1 ms of work on plenty of cores."""
    config = {
        "parts": [clients(60), service("app", constant(1), "db", cores=64), service("db", at_rate(100))],
        "links": chain(["clients", "app", "db"]),
    }
    row = row_of(go(built(config, seconds=12_000), 600).tables()["figures"], -1)
    assert row["span_ns"] == 600 * S
    assert row["utilisation"][2] == pytest.approx(0.6, rel=0.03)
    assert (row["mean_ms"][2], row["queue_ms"][2], row["link_wait_ms"][1]) == pytest.approx((25, 15, 25), rel=0.08)
    assert row["mean_ms"][1] - row["queue_ms"][1] - row["link_wait_ms"][1] == pytest.approx(1, rel=0.01)


def test_one_overloaded_instance_is_told_from_the_others():
    config = {"parts": [clients(100, name="users"), service("app", constant(2), instances=2, cores=1)], "links": chain(["users", "app"])}
    slower = {"at_ns": S, "kind": "slower", "target": "app-0", "params": {"factor": 20}}
    document = parse(builtin("retry-storm", 3, config=config, actions=[slower]))
    first, *_between, last = (row_of(segment.tables["figures"], -1) for segment in play.prepare(document).segments())
    assert not first["of_busiest"].any() and not first["node_full"].any()
    assert last["of_busiest"].tolist() == [0, 1] and last["node_full"].tolist() == [0, 1, 0]


@pytest.mark.proof
def test_a_segment_is_the_same_whether_or_not_earlier_ones_were_built():
    document = parse(builtin("stolen-passwords", 12))
    (*_earlier, before, whole), (alone,) = (list(play.prepare(document).segments(first)) for first in (0, 59))
    np.testing.assert_equal(alone.tables["figures"], whole.tables["figures"])
    start, end = row_of(whole.tables["figures"], 0), row_of(before.tables["figures"], -1)
    for name in start.keys() & end.keys():
        np.testing.assert_array_equal(start[name], end[name], name)


@pytest.mark.proof
def test_cost_of_a_function_so_far_equals_that_of_the_summary():
    document = builtin("cold-starts", 30)
    document["config"]["parts"][1]["provisioned"] = 5
    playing = play.prepare(parse(document))
    *_earlier, last = playing.segments()
    assert row_of(last.tables["figures"], -1)["cost"][1] == pytest.approx(playing.summary()["parts"][1]["cost"], rel=1e-6)
