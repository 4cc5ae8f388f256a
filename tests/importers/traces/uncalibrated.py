"""The trace importer's scenario without its calibration, which takes a simulation."""

from simulator.importers.traces.latencies import compared
from simulator.importers.traces.scenario import _scenario, _source
from simulator.scenarios.document import parse


def scenario_of_traces(graph, name, *, cores=None, sampling_rate=None, threads=None, pools=None):
    """The scenario document of a call graph."""
    return _scenario(_source(graph, name, cores, threads, pools, sampling_rate), by_slowdown=True)[0]


def calibration(graph, seconds=None):
    """The measured and simulated latency of each entry endpoint. `seconds` overrides the simulated duration."""
    return compared(graph, parse(dict(scenario_of_traces(graph, ""))), seconds)
