"""The bottleneck of a run: between two of its snapshots, and as its summary reports it."""

from collections.abc import Collection, Sequence
from dataclasses import replace

import numpy as np

from simulator.systems.architecture.bottlenecks.bottleneck import Bottleneck, Diagnosis
from simulator.systems.architecture.bottlenecks.bottleneck_text import sentence
from simulator.systems.architecture.bottlenecks.deadlock import Edges, deadlocked_components, wait_for_graph
from simulator.systems.architecture.bottlenecks.pool_text import pool_sentence
from simulator.systems.architecture.bottlenecks.pool_usage import pool_usage, spare_connections, wanted_connections
from simulator.systems.architecture.bottlenecks.pooled_diagnosis import PooledDiagnosis
from simulator.systems.architecture.bottlenecks.usage import Snapshot, Usage, calls, snapshot, usage
from simulator.systems.architecture.kernel.enums import NodeState
from simulator.systems.architecture.kernel.layout import State
from simulator.systems.architecture.options.wiring import is_look_aside
from simulator.systems.architecture.results.backlog import Backlog, current_backlog
from simulator.systems.architecture.results.result_types import BottleneckDetails, BottleneckReport
from simulator.systems.architecture.run import Run


def diagnose(run: Run, before: Snapshot, now: Snapshot) -> tuple[list[Usage], Diagnosis]:
    """The usage of each component in the window that ends now, and its diagnosis."""
    components = usage(run.state, run.config.parts, before, now)
    return components, diagnose_window(run, run.state, wait_for_graph(run.state), components, before, now)


def diagnose_window(run: Run, state: State, waits: Edges | None, components: list[Usage], start: Snapshot, end: Snapshot) -> Diagnosis:
    """The diagnosis of a window that may have ended earlier. state, waits: the counters and the wait-for graph at its end."""
    links, deadlocked = calls(state, run.config.parts, start, end), set[int]()
    if waits is not None:
        failing = {link.target for link in links if 2 * (link.failures + link.timeouts) > link.ended}
        deadlocked = deadlocked_components(state, failing, waits)
    circumstances = _down(run, state, components), end.failed - start.failed, run.optional, deadlocked
    if pools := pool_usage(state, start, end):
        return PooledDiagnosis(components, links, pools, spare_connections(state), *circumstances)
    return Diagnosis(components, links, *circumstances)


def bottleneck(run: Run, backlog: Backlog, growing: Collection[int] = ()) -> Bottleneck | None:
    """The bottleneck of the whole run so far, unless something else is saturated in its last quarter or queues are `growing`."""
    recent = last_quarter(run, backlog).bottleneck(growing)
    recent = recent and replace(recent, since_ns=int(run.evidence.snapshot_before(run.now_ns * 3 // 4).at_ns))
    if growing:
        return recent
    whole = _since(run, backlog, 0).bottleneck()
    is_same = whole and recent and whole.saturated and _cause(whole) == _cause(recent)
    return recent if recent and recent.saturated and not is_same else whole


def last_quarter(run: Run, backlog: Backlog) -> Diagnosis:
    """The diagnosis of the last quarter of the run so far."""
    return _since(run, backlog, run.now_ns * 3 // 4)


def describe(run: Run, found: Bottleneck) -> tuple[str, dict[str, str]]:
    """(template, values) of the sentence that names a bottleneck."""
    if about_pool := pool_sentence(found, run.config.parts, wanted_connections(run.state, found.component)):
        return about_pool
    template, values = sentence(found, run.config.parts, _cut_off(run) if found.resource == "unreachable" else "")
    return template, values | {"part": _stalled_instance(run, found) or values["part"]}


def bottleneck_report(run: Run, found: Bottleneck | None) -> BottleneckReport:
    """The fields of the summary that describe a bottleneck."""
    if found is None:
        return {"bottleneck": None, "bottleneck_details": None, "bottleneck_sentence": None}
    names, (template, values) = [*run.program.names, None], describe(run, found)
    details: BottleneckDetails = {
        "component": names[found.component],
        "resource": found.resource,
        "utilisation": found.utilisation,
        "saturated": found.saturated,
        "queued_at": names[found.queued_at],
        "queued": found.queued,
        "refused_at": names[found.refused_at],
        "refused_share": found.refused_share,
        "failing_at": names[found.failing_at],
        "failing_share": found.failing_share,
    }
    if found.since_ns and found.refused_share:
        details["since_ns"] = found.since_ns
    if len(run.state.connection_pools):
        details["target"] = names[found.target]
    return {
        "bottleneck": names[found.component],
        "bottleneck_details": details,
        "bottleneck_sentence": template.format(**values),
        "bottleneck_sentence_template": template,
        "bottleneck_sentence_values": values,
    }


def _cause(found: Bottleneck) -> tuple[int, str, int]:
    return found.component, found.resource, found.target


def _stalled_instance(run: Run, found: Bottleneck) -> str:
    """The id of the instance that is paused or unreachable, if it is only one of several."""
    instances = list(run.cluster.instances(found.component))
    if found.resource not in ("paused", "unreachable") or len(instances) < 2:
        return ""
    backlog = current_backlog(run.state)
    stalled = [node.id for node in instances if backlog.paused[node.index] or backlog.unreachable[node.index]]
    return stalled[0] if len(stalled) == 1 else ""


def _cut_off(run: Run) -> str:
    """The clients that are an end of every failed link, if there are such: the fault is then not that of what they call."""
    ends = np.argwhere(run.state.cut)
    alone = [
        part.name
        for part, first in zip(run.config.parts, run.state.components["first_node"].tolist(), strict=True)
        if part.kind == "clients" and len(ends) and (ends == first).any(axis=1).all()
    ]
    return alone[0] if alone else ""


def _since(run: Run, backlog: Backlog, at_ns: int) -> Diagnosis:
    return diagnose(run, run.evidence.snapshot_before(at_ns), snapshot(run.state, backlog))[1]


def _down(run: Run, state: State, components: Sequence[Usage]) -> set[int]:
    """Components that are called and have no instance to serve the calls. A cache that callers bypass limits nothing."""
    leaders = state.components["leader"].tolist()
    if not state.cells["degraded"][0] and min(leaders) >= 0 and not run.replica_sets:
        return set()
    running, down = set(state.nodes["component"][state.nodes["state"] != NodeState.DOWN.value].tolist()), set()
    for number, part in enumerate(run.config.parts):
        is_leaderless = leaders[number] < 0 and part.kind == "store" and part.reads == "leader"
        if (is_leaderless or number not in running) and components[number].calls and not _is_bypassed(run, number):
            down.add(number)
    return down


def _is_bypassed(run: Run, number: int) -> bool:
    part, links = run.config.parts[number], run.state.links
    if is_look_aside(part):
        return number in run.optional
    callers = {run.config.parts[source].kind for source in links["source"][links["target"] == number].tolist()}
    return part.kind == "cache" and part.passed_over and callers <= {"service", "function"}
