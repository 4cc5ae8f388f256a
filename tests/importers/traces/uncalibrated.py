"""The trace importer's scenario without its calibration, which takes a simulation."""

from simulator.importers.traces.latencies import QUANTILES, measured_ms
from simulator.importers.traces.scenario import _scenario, _source
from simulator.importers.traces.traffic import entries
from simulator.scenarios.document import parse
from simulator.scenarios.play import simulate


def scenario_of_traces(graph, name, *, cores=None, sampling_rate=None, threads=None, pools=None):
    """The scenario document of a call graph."""
    return _scenario(_source(graph, name, cores, threads, pools, sampling_rate), by_slowdown=True)[0]


def calibration(graph, seconds):
    """The measured and simulated latency of the only entry endpoint, by quantile."""
    (key,) = entries(graph)
    (called,) = simulate(parse({**scenario_of_traces(graph, ""), "duration_s": seconds}))["requests"]
    return measured_ms(graph, key), {name: called["latency_ms"][name] for name in QUANTILES}
