"""Imported diagrams reproduce the latencies of their traces, and warn if they do not."""

from io import BytesIO

import pytest

from simulator.importers.traces import calibrated_scenario, read_traces, replay
from simulator.scenarios.document import parse
from simulator.scenarios.trace_calibration import Entry, Latencies, TraceCalibration, calibration_report
from tests.importers.logs.reading import shared
from tests.importers.traces.accuracy import accuracy, halves
from tests.importers.traces.public_samples import SAMPLES
from tests.importers.traces.workloads import call, requests, root
from tests.importers.traces.written import Piece, graph, numbered, otlp, read

pytestmark = pytest.mark.slow


def last_call_does_the_work(at, draw):
    lengths = [draw(9000) if number == 5 else 400 for number in range(6)]
    return root(at, [call("orders", at + 200 + sum(lengths[:number]), length) for number, length in enumerate(lengths)])


def slow_together(at, draw):
    length = draw(3000)
    return root(at, [call(service, at + 200 + number * length, length) for number, service in enumerate("abcd")])


def miss_then_database(at, draw):
    return root(at, [call("cache", at + 100, 300), *([call("db", at + 500, 20_000 + draw(5000))] if draw(1000) > 2500 else [])])


def fan_out_with_a_straggler(at, draw):
    return root(at, [call("shard", at + 100, draw(4000)) for _shard in range(2 + draw(1000) % 7)])


def worker_pool(at, draw):
    free, children = [at + 100] * 3, []
    for _job in range(10):
        children.append(call("route", min(free), draw(5000)))
        free[free.index(min(free))] = children[-1].end
    return root(at, children)


def same_endpoint_from_two_places(at, draw):
    if draw(1000) > 1200:
        return root(at, [call("prices", at + 100, 80_000 + draw(9000))], "GET /report")
    return root(at, [call("prices", at + 100, draw(2000))])


def server_outlasts_its_client(at, draw):
    length = draw(4000)
    return root(at, [Piece("shop", "get", at + 100, at + 100 + length, "client", children=[call("orders", at + 101, 3_000_000)])])


def skewed_server_behind_a_slow_network(at, draw):
    length, network = draw(3000), draw(2000)
    return root(at, [Piece("shop", "get", at + 100, at + 100 + length + network, "client", children=[call("orders", at - 70_000, length)])])


def overlapping_threads(at, draw):
    return root(at, [Piece("shop", "resize", at + 100, at + 100 + draw(5000)) for _thread in range(4)])


@pytest.mark.quick_rows(
    "miss_then_database", "same_endpoint_from_two_places", "server_outlasts_its_client", "skewed_server_behind_a_slow_network"
)
@pytest.mark.parametrize(
    "shape",
    [
        last_call_does_the_work,
        slow_together,
        miss_then_database,
        fan_out_with_a_straggler,
        worker_pool,
        same_endpoint_from_two_places,
        server_outlasts_its_client,
        skewed_server_behind_a_slow_network,
        overlapping_threads,
    ],
)
def test_p50_and_p99_are_reproduced(shape):
    found = accuracy(read(otlp(numbered(*requests(shape)))).spans)
    assert (found.p50, found.p99) == pytest.approx((0, 0), abs=0.1) and found.verdict == "good"


@pytest.mark.proof
def test_requests_that_the_import_has_not_seen_are_predicted():
    assert accuracy(*halves(read(otlp(numbered(*requests(slow_together, 3000)))).spans)).is_within


@pytest.mark.parametrize("name", SAMPLES)
def test_public_exports_with_few_traces_are_reproduced_and_say_that_p99_is_unknown(name):
    found = accuracy(read_traces(BytesIO(shared(f"samples/traces/{name}"))).spans)
    assert found.is_within and (found.p99, found.verdict) == (None, "few")


def test_an_endpoint_is_measured_by_its_root_requests_only():
    roots = [root(at, [call("orders", at + 100, 90_000)]) for at in range(0, 5_000_000, 100_000)]
    document = calibrated_scenario(graph(*roots, *(call("orders", at, 2000) for at in range(50, 5_000_000, 250_000))), "shop")
    entry = document["calibration"]["entries"][1]
    assert entry == {"name": "orders GET", "requests": 20, "measured": {"p50_ms": 2}, "simulated": {"p50_ms": 2}}


@pytest.mark.proof
def test_a_structure_that_the_diagram_cannot_express_is_reported():
    def sometimes_parallel(at, draw):
        is_parallel = draw(1000) > 1200
        length = 30_000 if is_parallel else 2000
        return root(at, [call(service, at + 100 + (0 if is_parallel else number * length), length) for number, service in enumerate("abc")])

    report = calibration_report(parse(calibrated_scenario(graph(*requests(sometimes_parallel)), "shop")).document(), str)
    assert (report["verdict"], report["trusted"]) == ("poor", False) and "p99 of shop GET / is off by 19" in report["sentence"]


@pytest.mark.parametrize(
    ("simulated", "rare", "verdict"),
    [((11.4, 86), 1, "good"), ((10, 116), 1, "rough"), ((5.9, 100), 1, "poor"), ((None, None), 1, "poor"), ((10, 100), 99, "few")],
)
def test_the_verdict_follows_the_largest_error(simulated, rare, verdict):
    entries = [
        Entry(
            name="a", requests=200, measured=Latencies(p50_ms=10, p99_ms=100), simulated=Latencies(p50_ms=simulated[0], p99_ms=simulated[1])
        ),
        Entry(name="b", requests=rare, measured=Latencies(p50_ms=1), simulated=Latencies(p50_ms=1)),
    ]
    assert TraceCalibration(diagram="", requests=200 + rare, entries=entries).judged()[0] == verdict


@pytest.mark.proof
@pytest.mark.soak_except("3000-21-True")
@pytest.mark.parametrize(("budget", "samples", "is_linked"), [(3000, 21, True), (20, 11, False)])
def test_fewer_samples_are_kept_if_the_traces_are_large(monkeypatch, budget, samples, is_linked):
    monkeypatch.setattr(replay, "MAX_VALUES", budget)
    document = calibrated_scenario(
        graph(
            *requests(lambda at, draw: root(at, [call("db", at + 100 + 1000 * number, min(900, draw(300))) for number in range(30)]), 200)
        ),
        "shop",
    )
    clients, shop, _db = document["config"]["parts"]
    (step,) = (step for step in shop["endpoints"][0]["steps"] if step["do"] == "call")
    assert (clients["asks"][0]["samples"], "counts" in step) == (samples, is_linked)
    assert all(error < 0.15 for entry in parse(document).calibration.entries for error in entry.errors.values())
