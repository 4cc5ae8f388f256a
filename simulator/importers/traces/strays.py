"""Finds the root spans that are not requests, and would inflate the request rate.

A thread pool or a callback that loses the trace context makes a trace of each query. Their time is part of a request's self time already.
"""

from collections import defaultdict
from collections.abc import Sequence

import numpy as np

from simulator.importers.traces.trees import Node, subtree

_MIN_SHARE_DURING_REQUESTS = 0.95


def find_strays(roots: Sequence[Node]) -> set[Node]:
    """In a service that has server spans: the client spans, and the other local work that occurs only during requests.

    A root that leads to another service's spans is load on that service, and stays.
    """
    requests: defaultdict[str, list[Node]] = defaultdict(list)
    local: defaultdict[tuple[str, str, str], list[Node]] = defaultdict(list)
    for root in roots:
        nodes = [*subtree(root)]
        for node in nodes:
            if node.span.kind == "server":
                requests[node.span.service].append(node)
        if root.span.kind in ("client", "internal") and not root.linked and all(map(_is_local, nodes)):
            local[root.span.service, root.span.kind, root.span.operation].append(root)
    periods = {service: _Periods(nodes) for service, nodes in requests.items()}
    return {
        root
        for (service, kind, _operation), group in local.items()
        if service in periods and (kind == "client" or periods[service].share_inside(group) >= _MIN_SHARE_DURING_REQUESTS)
        for root in group
    }


def _is_local(node: Node) -> bool:
    return not (node.remote or node.followers) and node.span.kind in ("client", "internal")


class _Periods:
    """The times at which a service had a request in progress."""

    def __init__(self, requests: Sequence[Node]):
        ordered = sorted((node.span.start_ns, node.span.end_ns) for node in requests)
        self._starts = np.array([start for start, _end in ordered], float)
        self._reached = np.maximum.accumulate(np.array([0, *(end for _start, end in ordered)], float))

    def share_inside(self, nodes: Sequence[Node]) -> float:
        """The share of these spans that start then."""
        starts = np.array([node.span.start_ns for node in nodes], float)
        return float((starts <= self._reached[np.searchsorted(self._starts, starts, "right")]).mean())
