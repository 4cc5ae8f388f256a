"""An imported document has the mean and the tail of its traces."""

import lzma
from io import BytesIO

import numpy as np
import pytest

from simulator.importers.traces import call_graph, read_traces
from simulator.importers.traces.samples import count_samples, represent
from simulator.importers.traces.span import Span
from simulator.importers.traces.traffic import entries
from tests.importers.traces.documents import numbers, parts
from tests.importers.traces.traced_event_loop import EventLoop
from tests.importers.traces.uncalibrated import scenario_of_traces
from tests.validation.services import store
from tests.validation.services.systems import SYSTEMS

pytestmark = pytest.mark.slow

SHAPES = {
    "log-normal": lambda random, count: random.lognormal(3, 1.2, count),
    "Pareto": lambda random, count: 10 + 10 * random.pareto(1.3, count),
    "three modes": lambda random, count: random.choice([5, 80, 3000], count, p=[0.8, 0.195, 0.005]) * random.uniform(0.9, 1.1, count),
    "rare timeouts": lambda random, count: np.where(np.arange(count) % 1500, random.gamma(5, 4, count), 30_000),
}


def import_latencies_ms(latencies_ms):
    """The times that the document replays, for requests that never overlap."""
    starts_ns = [10**18 + number * 10**12 for number in range(len(latencies_ms))]
    spans = [
        Span(f"{start_ns:x}", "1", "", "shop", "GET /", "server", start_ns, start_ns + round(latency_ms * 1e6), False)
        for start_ns, latency_ms in zip(starts_ns, latencies_ms, strict=True)
    ]
    [step] = parts(scenario_of_traces(call_graph(spans), "shop", sampling_rate=1))["shop"]["endpoints"][0]["steps"]
    return np.array(step["time"]["samples"].split(), float)


def find_quantile(times, share):
    return np.quantile(times, share, method="inverted_cdf")


def assert_same_distribution(kept, traced):
    assert kept.mean() == pytest.approx(traced.mean(), rel=0.02)
    for share in (0.5, 0.99):
        assert find_quantile(kept, share) == pytest.approx(find_quantile(traced, share), rel=0.005)
    # The slowest sample stands for 1/951 of the requests, or for more, and carries their mean.
    assert 0.995 * find_quantile(traced, 0.999) <= find_quantile(kept, 0.999) <= 1.005 * traced.max()


@pytest.mark.parametrize("count", [251, 400, 1000, *(pytest.param(count, marks=pytest.mark.soak) for count in (3000, 20_000))])
@pytest.mark.parametrize("shape", SHAPES)
def test_the_samples_have_the_mean_and_the_quantiles_of_the_traces(shape, count):
    traced_ms = SHAPES[shape](np.random.default_rng(count), count)
    assert_same_distribution(import_latencies_ms(traced_ms), traced_ms)


def test_equally_slow_requests_are_all_represented():
    spans = [
        Span(f"{number:x}", "1", "", "shop", "GET /", "server", number * 10**9, number * 10**9 + 10**6, False) for number in range(1, 8)
    ]
    [endpoint] = call_graph(spans).endpoints.values()
    assert represent(endpoint, range(7), 7) == [(visit, 1.0) for visit in range(7)]


@pytest.mark.soak
@pytest.mark.parametrize("name", SYSTEMS)
def test_so_have_those_of_the_recorded_systems(name):
    graph = call_graph(read_traces(BytesIO(lzma.decompress(store.traces_file(SYSTEMS[name]).read_bytes()))).spans)
    for endpoint in (graph.endpoints[key] for key in entries(graph)):
        visits = list(endpoint.roots)
        chosen = represent(endpoint, visits, min(951, count_samples(len(visits))))
        assert_same_distribution(np.array([endpoint.latency_ns[visit] * scale for visit, scale in chosen]), endpoint.latency_ns[visits])


@pytest.mark.soak_except("web=1")
@pytest.mark.parametrize("cores", [None, "web=1"])
def test_an_event_loop_keeps_its_tail(cores):
    document = scenario_of_traces(call_graph(EventLoop(25, 3000).spans), "web", sampling_rate=1, cores=cores)
    real_ms = EventLoop(25, 15_000, seed=7).latencies_ms
    simulated_ms = numbers(document, 600)["latency_ms"]
    assert [simulated_ms["p50"], simulated_ms["p99"]] == pytest.approx(np.quantile(real_ms, [0.5, 0.99]), rel=0.1)
    assert parts(document)["postgresql"]["read"]["mean_ms"] == pytest.approx(EventLoop.QUERY_MS, rel=0.1)
