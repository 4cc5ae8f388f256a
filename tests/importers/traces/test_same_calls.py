"""The same calls give the same graph in every trace format, and the graph reproduces their latency."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from simulator.importers.traces import call_graph
from tests.importers.traces.generated import requests
from tests.importers.traces.written import FORMATS, graph, jaeger, numbered, played_ns, read, told, zipkin

pytestmark = pytest.mark.proof


@settings(max_examples=15, deadline=None, derandomize=True, database=None)
@given(st.lists(requests(named_apart=False), min_size=1, max_size=4))
def test_every_tool_gives_the_same_graph(roots):
    wanted = told(graph(*roots, write=jaeger))
    for write in FORMATS:
        assert told(graph(*roots, write=write)) == wanted, write.__name__


@settings(max_examples=40, deadline=None, derandomize=True, database=None)
@given(requests())
def test_step_durations_add_up_to_request_latency(root):
    found = graph(root)
    for place, endpoint in found.endpoints.items():
        assert played_ns(found, place) == pytest.approx(endpoint.latency_ns[0], rel=0.05, abs=2000)


@settings(max_examples=15, deadline=None, derandomize=True, database=None)
@given(st.lists(requests(named_apart=False), min_size=1, max_size=3), st.randoms(use_true_random=False))
def test_the_order_of_the_spans_does_not_matter(roots, random):
    spans = list(read(zipkin(numbered(*roots))).spans)
    wanted = told(call_graph(spans))
    random.shuffle(spans)
    assert told(call_graph(spans)) == wanted
