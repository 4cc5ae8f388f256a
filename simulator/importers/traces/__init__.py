"""Trace importer: builds a call graph from Jaeger, Zipkin or OpenTelemetry exports, and a scenario from the graph.

1. reading.py detects the format, and jaeger.py, zipkin.py or otlp.py converts it to tool-independent spans (span.py).
   sources.py first turns OTLP protobuf (otlp_protobuf.py) and console output (console.py) into the documents of OTLP JSON.
2. trees.py assembles each trace and corrects clock skew. visits.py splits it into visits: one service's work for one request.
3. graph.py groups visits by endpoint (names.py), and aggregation.py derives each endpoint's steps.
4. model.py finds the limits at which requests queued (queueing/) and cache-aside (cache_aside.py), and takes the waiting out (retiming.py).
5. diagram.py builds components whose steps replay sampled requests (samples.py, replay.py), at the rates from traffic.py.
6. scenario.py assembles the document. To calibrate it, latencies.py compares simulated latencies with the traced ones.
7. import_report.py lists what became of each attribute, from the names that unread.py collects during parsing.

Traces record neither cores nor CPU time, so capacity.py guesses the cores that are neither given nor inferred. Scenarios are shared, so
credentials.py masks tokens in endpoint names, and redaction.py hides host names and path segments that may be data.
"""

from simulator.importers.traces.graph import call_graph
from simulator.importers.traces.reading import read_traces
from simulator.importers.traces.scenario import calibrated_scenario

__all__ = [
    "calibrated_scenario",
    "call_graph",
    "read_traces",
]
