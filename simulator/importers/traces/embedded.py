"""Turns the queries of an embedded database into work of their caller, on whose thread and cores they run."""

from collections.abc import Collection
from dataclasses import replace

from simulator.importers.traces.graph import CallGraph, with_visits
from simulator.importers.traces.visits import Activity, Visit

EMBEDDED = ("duckdb", "sqlite", "sqlite3")
"""A database without a host is named after its system."""


def find_embedded(graph: CallGraph, kept: Collection[str]) -> list[str]:
    """The embedded databases other than `kept` whose callers wait for all queries."""
    unawaited = {call.service for endpoint in graph.endpoints.values() for call in endpoint.async_calls}
    return [name for name in EMBEDDED if name in graph.uninstrumented and name not in (*kept, *unawaited)]


def fold(graph: CallGraph, names: Collection[str]) -> CallGraph:
    """The graph without these databases."""
    if not names:
        return graph
    visits = {key: [_fold_visit(visit, names) for visit in visits] for key, visits in graph.visits.items() if key[0] not in names}
    kinds = {name: kind for name, kind in graph.kinds.items() if name not in names}
    return with_visits(replace(graph, kinds=kinds, uninstrumented=graph.uninstrumented.difference(names)), visits)


def _fold_visit(visit: Visit, names: Collection[str]) -> Visit:
    queries = [Activity(call.start_ns, call.end_ns, ("", call.key[1])) for call in visit.calls if call.key[0] in names]
    if not queries:
        return visit
    return replace(visit, work=[*visit.work, *queries], calls=[call for call in visit.calls if call.key[0] not in names])
