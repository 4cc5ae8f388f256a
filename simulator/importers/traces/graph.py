"""The calls of a system as its traces show them: for each endpoint what it does, how often it is asked, and how long it takes."""

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass

import numpy as np

from simulator.engine.words import N_
from simulator.importers.diagram.kinds import PartKind
from simulator.importers.traces.answer import steps
from simulator.importers.traces.limits import check_graph
from simulator.importers.traces.names import Place
from simulator.importers.traces.span import Span
from simulator.importers.traces.steps import Call, Samples, Step, calls_in
from simulator.importers.traces.trees import trees
from simulator.importers.traces.visits import Visit, Visits
from simulator.scenarios.mistake import Phrase


@dataclass(frozen=True, eq=False)
class Endpoint:
    """An endpoint of a service. requests: how many reached it. began: those that no other span caused. failed: as their spans say.

    steps: what it does until it has the answer. later: what it causes without waiting for it, such as messages.
    latency_ns: of each request from its arrival to the answer, in the order of the samples of its steps.
    """

    service: str
    name: str
    requests: int
    began: int
    failed: int
    steps: tuple[Step, ...]
    later: tuple[Call, ...]
    latency_ns: Samples


@dataclass(frozen=True, eq=False)
class CallGraph:
    """endpoints: by service and name. kinds: what each part is; those that have spans of their own are services.

    lasted_ns: from the beginning of the first request to that of the last. remarks: what to know before relying on it.
    """

    endpoints: dict[Place, Endpoint]
    kinds: dict[str, PartKind]
    lasted_ns: int
    remarks: tuple[Phrase, ...]

    def links(self) -> dict[tuple[str, str], int]:
        """{(caller, callee): how many calls and messages} of different parts."""
        links: Counter[tuple[str, str]] = Counter()
        for one in self.endpoints.values():
            for call in (*calls_in(one.steps), *one.later):
                if call.service != one.service:
                    links[one.service, call.service] += round(one.requests * call.share * call.times)
        return dict(links)


def call_graph(spans: Iterable[Span], peers: bool = True) -> CallGraph:
    """The graph of all traces in `spans`. Mistake (413) where it is too large for a diagram.

    peers: also the stores, caches and queues that have no spans and are known by their callers. Without, their time is the callers' work.
    """
    roots = trees(spans)
    visits = Visits(roots, peers)
    check_graph(visits.of)
    endpoints = {place: _endpoint(place, visits.of[place]) for place in sorted(visits.of)}
    services = sorted({service for service, _name in endpoints})
    lost = sum(bool(root.span.parent) for root in roots)
    sentence = N_("Spans with a missing parent, treated as root spans: {count:,}.")
    return CallGraph(endpoints, {service: visits.kinds.get(service, "service") for service in services},
                     roots[-1].start_ns - roots[0].start_ns if roots else 0,
                     (Phrase(sentence, count=lost),) if lost else ())


def _endpoint(place: Place, visits: list[Visit]) -> Endpoint:
    return Endpoint(*place, len(visits), sum(visit.began for visit in visits), sum(visit.failed for visit in visits), steps(visits),
                    _later(visits), np.array([visit.end_ns - visit.start_ns for visit in visits], np.int64))


def _later(visits: list[Visit]) -> tuple[Call, ...]:
    made = Counter(place for visit in visits for place in visit.later)
    there = Counter(place for visit in visits for place in set(visit.later))
    return tuple(Call(*place, there[place] / len(visits), made[place] / there[place], 1, np.zeros(0, np.int64)) for place in sorted(made))
