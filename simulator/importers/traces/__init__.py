"""Trace importer: builds a call graph from Jaeger, Zipkin or OpenTelemetry exports, and a scenario from the graph."""

from simulator.importers.traces.graph import CallGraph, Endpoint, call_graph
from simulator.importers.traces.latencies import LatencyComparison
from simulator.importers.traces.reading import Traces, read_traces
from simulator.importers.traces.scenario import calibrated_scenario, calibration, scenario_of_traces
from simulator.importers.traces.span import Span
from simulator.importers.traces.steps import Call, Parallel, Step, Wait, Work, calls_in

__all__ = [
    "Call",
    "CallGraph",
    "Endpoint",
    "LatencyComparison",
    "Parallel",
    "Span",
    "Step",
    "Traces",
    "Wait",
    "Work",
    "calibrated_scenario",
    "calibration",
    "call_graph",
    "calls_in",
    "read_traces",
    "scenario_of_traces",
]

Compared, Together = LatencyComparison, Parallel  # the released names
