"""Real traces are parsed as their tools display them. The files are stored next to the repository, not in it."""

import json
from collections import Counter
from collections.abc import Iterable
from io import BytesIO

import pytest

from simulator.importers.traces import call_graph, read_traces
from simulator.importers.traces.steps import Call, Parallel, Work
from simulator.importers.traces.timing import free
from simulator.importers.traces.trees import Node, subtree, trees
from tests.importers.logs.reading import shared
from tests.importers.traces.public_samples import SAMPLES

pytestmark = pytest.mark.slow

IN_ORDER = [name for name in SAMPLES if "ai-agent" not in name and "messaging" not in name]
"""The samples in which each service works sequentially, so that its work adds up to its self time."""


def self_time_ns(node: Node) -> int:
    """The time during which the span had no running child."""
    own = free(node.start_ns, node.end_ns, ((child.start_ns, child.end_ns) for child in node.children))
    return sum(end - start for start, end in own)


def self_times_ns(root: Node) -> dict[str, int]:
    """The self time of each service under `root`. Parallel work counts in full, so the sum can exceed the request's latency."""
    times: Counter[str] = Counter()
    for node in subtree(root):
        times[node.span.service] += self_time_ns(node)
    return dict(times)


def calls(roots: Iterable[Node]) -> dict[tuple[str, str], int]:
    """The number of calls and messages by (caller, callee)."""
    pairs = ((node.parent.span.service, node.span.service) for root in roots for node in subtree(root) if node.parent)
    return dict(Counter(pair for pair in pairs if pair[0] != pair[1]))


def sample(name: str):
    """The parsed sample and its expected values."""
    wanted = json.loads(shared("samples/readings.json"))[f"traces/{name}"]
    return read_traces(BytesIO(shared(f"samples/traces/{name}"))), wanted


def in_ms(times_ns) -> dict[str, float]:
    return {service: time / 1e6 for service, time in times_ns.items() if time}


@pytest.mark.parametrize("name", SAMPLES)
def test_samples_match_expected_spans_and_calls(name):
    found, wanted = sample(name)
    assert (found.tool, len(found.spans), found.remarks) == (SAMPLES[name], wanted["spans"], ())
    assert Counter(span.service for span in found.spans) == wanted["spans_of_service"]
    roots = trees(found.spans)
    assert sorted([*pair, count] for pair, count in calls(roots).items()) == sorted(wanted["calls"])
    assert sum(bool(root.span.parent) for root in roots) == wanted["parent_missing"]
    assert call_graph(span._replace(peer=None) for span in found.spans).links() == calls(roots)


@pytest.mark.parametrize("name", SAMPLES)
def test_sample_self_times(name):
    found, wanted = sample(name)
    root, tree = max(trees(found.spans), key=lambda root: len(list(subtree(root)))), wanted["tree"]
    assert (root.end_ns - root.start_ns) / 1e6 == pytest.approx(tree["ms"])
    assert in_ms(self_times_ns(root)) == pytest.approx(tree["self_ms"], abs=1e-3)


def own_ns(steps, service: str, found: Counter) -> Counter:
    """The work in `steps` plus the network time of their calls, summed per service."""
    for step in steps:
        if isinstance(step, Parallel):
            for branch in step.branches:
                own_ns(branch, service, found)
        elif isinstance(step, Call):
            found[service] += sum(max(0, sent.network_ns) for made in step.made.values() for sent in made)
        elif type(step) is Work:
            found[service] += int(step.samples_ns.sum())
    return found


@pytest.mark.parametrize("name", IN_ORDER)
def test_graph_work_equals_service_self_time(name):
    found, _wanted = sample(name)
    wanted, times = Counter(), Counter()
    for root in trees(found.spans):
        wanted.update(self_times_ns(root))
    for endpoint in call_graph(span._replace(peer=None) for span in found.spans).endpoints.values():
        own_ns(endpoint.steps, endpoint.service, times)
    assert in_ms(times) == pytest.approx(in_ms(wanted), abs=0.05)
