"""The bottleneck of a run: between two of its snapshots, and as its summary reports it."""

from collections.abc import Collection, Sequence

import numpy as np

from simulator.parts.indices import as_indices
from simulator.systems.architecture.bottlenecks.bottleneck import Bottleneck, Diagnosis
from simulator.systems.architecture.bottlenecks.bottleneck_text import sentence
from simulator.systems.architecture.bottlenecks.deadlock import deadlocked_components
from simulator.systems.architecture.bottlenecks.pool_text import pool_sentence
from simulator.systems.architecture.bottlenecks.pool_usage import pool_usage, spare_connections, wanted_connections
from simulator.systems.architecture.bottlenecks.pooled_diagnosis import PooledDiagnosis
from simulator.systems.architecture.bottlenecks.usage import Snapshot, Usage, calls, snapshot, usage
from simulator.systems.architecture.kernel.enums import NodeState
from simulator.systems.architecture.options.wiring import is_look_aside
from simulator.systems.architecture.results.backlog import Backlog, current_backlog
from simulator.systems.architecture.results.result_types import BottleneckDetails, BottleneckReport
from simulator.systems.architecture.run import Run


def diagnose(run: Run, before: Snapshot, now: Snapshot) -> tuple[list[Usage], Diagnosis]:
    """The usage of each component in the window that ends now, and its diagnosis."""
    components, links = usage(run.state, run.config.parts, before, now), calls(run.state, run.config.parts, before, now)
    deadlocked = deadlocked_components(run.state, {link.target for link in links if 2 * (link.failures + link.timeouts) > link.ended})
    circumstances = _down(run, components), now.failed - before.failed, run.optional, deadlocked
    if pools := pool_usage(run.state, before, now):
        return components, PooledDiagnosis(components, links, pools, spare_connections(run.state), *circumstances)
    return components, Diagnosis(components, links, *circumstances)


def bottleneck(run: Run, backlog: Backlog, growing: Collection[int] = ()) -> Bottleneck | None:
    """The bottleneck of the whole run so far, unless something else is saturated in its last quarter or queues are `growing`."""
    recent = last_quarter(run, backlog).bottleneck(growing)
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


def _down(run: Run, components: Sequence[Usage]) -> set[int]:
    """Components that are called and have no instance to serve the calls. A cache that callers bypass limits nothing."""
    state = run.state
    if not state.cells["degraded"][0] and state.components["leader"].min() >= 0 and not run.replica_sets:
        return set()
    running = np.add.reduceat((state.nodes["state"] != NodeState.DOWN.value).astype(np.int64), as_indices(state.components["first_node"]))
    down = set()
    for number, part in enumerate(run.config.parts):
        is_leaderless = part.kind == "store" and part.reads == "leader" and state.components["leader"][number] < 0
        callers = {run.config.parts[source].kind for source in state.links["source"][state.links["target"] == number].tolist()}
        is_bypassed = part.kind == "cache" and part.passed_over and callers <= {"service", "function"}
        is_bypassed = number in run.optional if is_look_aside(part) else is_bypassed
        if components[number].calls and (is_leaderless or not running[number]) and not is_bypassed:
            down.add(number)
    return down
