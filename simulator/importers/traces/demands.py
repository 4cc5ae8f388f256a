"""The total self time of each endpoint over all traced requests, of which a diagram replays only a sample."""

from collections import Counter

from simulator.importers.traces.model import Model
from simulator.importers.traces.targets import Target, Targets


def demands_ns(model: Model, targets: Targets) -> dict[Target, int]:
    """By target. Without a known limit nothing queues, and the samples need no correction."""
    if not model.limits.has_any():
        return {}
    graph, found = model.graph, Counter[Target]()
    fetches = {aside.backend for aside in model.cache_asides.values()}
    used = {(key, number) for key in fetches for number in range(len(graph.visits[key]))}
    used |= {(key, number) for key, endpoint in graph.endpoints.items() for number in endpoint.roots}
    for visits in graph.visits.values():
        used |= {(call.key, call.callee % len(graph.visits[call.key])) for visit in visits for call in (*visit.calls, *visit.async_calls)}
    for key, number in used:
        if key in targets.of and graph.kinds[key[0]] != "cache":
            found[targets.of[key]] += sum(piece.end_ns - piece.start_ns for piece in graph.visits[key][number].work)
    return found
