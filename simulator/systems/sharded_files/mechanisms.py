"""Findings about what a file system did to keep its data: fencing, re-replication, pipeline recovery, rebalancing, safe mode, copysets."""

from collections import Counter
from collections.abc import Callable, Iterator
from functools import partial

from simulator.engine.clock import S
from simulator.engine.findings import Duration, FinishedRun, Level, Observation, Share, Text, list_rises, plural
from simulator.engine.words import N_
from simulator.engine.world import World
from simulator.parts.run_totals import total
from simulator.systems.sharded_files.config import Config
from simulator.systems.sharded_files.hdfs.measures import leader, unavailable, under_replicated
from simulator.systems.sharded_files.hdfs.options import CopysetPlacement, Hdfs


def observe_mechanisms(run: FinishedRun[Config]) -> Iterator[Observation]:
    """The most telling first. If no operation succeeded, they are no evidence that the system works."""
    design = run.options.design
    achieved: Level = "ok" if run.totals.ok else "note"
    yield from _observe_resharding(run, achieved)
    if isinstance(design, Hdfs):
        yield from _observe_fencing(run, achieved)
        yield from _observe_re_replication(run, design, achieved)
        yield from _observe_recovery(run, achieved)
        yield from _observe_balancer(run, achieved)
        yield from _observe_safe_mode(run)
        yield from _observe_correlated_failures(run, design)


def _observe_resharding(run: FinishedRun[Config], severity: Level) -> Iterator[Observation]:
    moved, least = run.metric("moved_share"), run.metric("least_share")
    if not (moved and least):
        return
    template = N_("rebalancing moved {moved} of the replicas, where an even spread needs {least}")
    claim = Text(template, moved=Share(moved, 0), least=Share(least, 0))
    if max(moved, least) > 1 and (count := run.metric("moved")):  # replicas moved again, so a share of them would be misread
        template = N_("rebalancing took {count} moves, where an even spread needs {least}")
        claim = Text(template, count=count, least=round(count * least / moved))
    yield Observation("rebalancing", severity, claim, metric="moved", gauge="moved", evidence={"moved": moved, "least": least})


def _observe_fencing(run: FinishedRun[Config], severity: Level) -> Iterator[Observation]:
    if rises_ns := list_rises(run.gauge("fenced")):
        claim = Text(N_("two NameNodes were active until a JournalNode fenced the one with the older epoch"))
        yield Observation("fencing", severity, claim, at_ns=rises_ns[0])


def _observe_re_replication(run: FinishedRun[Config], design: Hdfs, severity: Level) -> Iterator[Observation]:
    """While the most nodes were dead, data was copied and then no block lacked a replica."""
    dead, healthy_s = run.gauge("dead"), run.metric("healthy_s")
    most = max((count for _at_ns, count in dead), default=0)
    times_ns = [at_ns for at_ns, count in dead if count == most]
    lacking = {at_ns for name in ("under_replicated", "lost") for at_ns, count in run.gauge(name) if count}
    known = dict(run.gauge("counts_blocks"))
    healthy_ns = next((at_ns for at_ns in times_ns if known.get(at_ns) and at_ns not in lacking), None)
    if not (most and healthy_s and healthy_ns and any(times_ns[0] <= at_ns <= healthy_ns for at_ns in list_rises(run.gauge("moved_mb")))):
        return
    forms = (
        N_("the NameNode declared {count} DataNode dead after {timeout} and re-replicated within {time}"),
        N_("the NameNode declared {count} DataNodes dead after {timeout} and re-replicated within {time}"),
    )
    yield Observation(
        "re_replication",
        severity,
        plural(most, forms, timeout=Duration(design.dead_ns), time=Duration(healthy_s * S)),
        metric="moved_gb",
        gauge="moved_mb",
        evidence={"dead": most, "healthy_s": healthy_s},
        window=(max(0, times_ns[0] - run.window_ns), healthy_ns),
    )


def _observe_recovery(run: FinishedRun[Config], severity: Level) -> Iterator[Observation]:
    recoveries, corrupt_ns = run.metric("recoveries"), list_rises(run.gauge("corrupt_reads"))
    if recoveries and corrupt_ns:
        claim = N_("a write continued after pipeline recovery and a checksum exposed a corrupt replica")
    elif recoveries:
        claim = N_("a write continued after pipeline recovery")
    elif corrupt_ns:
        claim = N_("a checksum exposed a corrupt replica")
    else:
        return
    yield Observation("recovery", severity, Text(claim), evidence={"recoveries": recoveries})


def _observe_balancer(run: FinishedRun[Config], severity: Level) -> Iterator[Observation]:
    """From the reading before it first ran to the one after it, if nothing else was done to the cluster in between."""
    spread, balancing = dict(run.gauge("spread")), run.gauge("balancing")
    started_ns = next((at_ns for at_ns, is_running in balancing if is_running), run.end_ns)
    from_ns = max((at_ns for at_ns in spread if at_ns < started_ns), default=None)
    until_ns = next((at_ns for at_ns, is_running in balancing if at_ns > started_ns and not is_running), run.end_ns)
    if not balancing or from_ns is None or spread.get(until_ns, 1) >= spread[from_ns]:
        return
    if any(from_ns <= action.at_ns <= until_ns and action.kind != "balance" for action in run.actions):
        return
    drained = max((count for _at_ns, count in run.gauge("decommissioned")), default=0)
    forms = (
        N_("the balancer cut disk imbalance from {before} to {after} and {count} DataNode was decommissioned"),
        N_("the balancer cut disk imbalance from {before} to {after} and {count} DataNodes were decommissioned"),
    )
    template = forms[drained != 1] if drained else N_("the balancer cut disk imbalance from {before} to {after}")
    yield Observation(
        "balancer",
        severity,
        Text(template, before=Share(spread[from_ns], 0), after=Share(spread[until_ns], 0), count=drained),
        metric="spread",
        gauge="spread",
        evidence={"before": spread[from_ns], "after": spread[until_ns], "decommissioned": drained},
        window=(from_ns, until_ns),
    )


def _observe_safe_mode(run: FinishedRun[Config]) -> Iterator[Observation]:
    readings = run.gauge("safe_mode_rejections")
    if not readings:
        return
    count, rises_ns = readings[-1][1], list_rises(readings)
    forms = N_("the NameNode rejected {count} write in safe mode"), N_("the NameNode rejected {count} writes in safe mode")
    claim = plural(count, forms)
    window = max(0, rises_ns[0] - run.window_ns), rises_ns[-1]
    yield Observation("safe_mode", "note", claim, evidence={"count": count}, window=window, extends_headline=("failures", "outage"))


def _observe_correlated_failures(run: FinishedRun[Config], design: Hdfs) -> Iterator[Observation]:
    """Several times, at least as many DataNodes crashed at once as a block has replicas; no other crash or restart blurs the readings."""
    readings = run.gauge("unavailable")
    outages = run.timeline.get("outages", []) if run.timeline else []
    crashes = Counter(from_ns for node, from_ns, _until_ns in outages if node.startswith("data_node-"))
    failures_ns = [at_ns for at_ns, count in crashes.items() if count >= max(2, design.replication)]
    changes_ns = [at_ns for _node, *period in outages for at_ns in period if at_ns is not None]
    losses = 0
    for failure_ns in failures_ns:
        from_ns, before = max((reading for reading in readings if reading[0] < failure_ns), default=(0, 0))
        until_ns, after = min((reading for reading in readings if reading[0] > failure_ns), default=(None, 0))
        if until_ns is None or any(from_ns <= at_ns <= until_ns for at_ns in changes_ns if at_ns != failure_ns):
            return
        losses += after > before
    if losses and failures_ns[1:]:
        claim = Text(N_("{count} of {all} correlated failures took out a whole copyset"), count=losses, all=len(failures_ns))
        evidence = {"losses": losses, "failures": len(failures_ns)}
        yield Observation("copysets", "note", claim, evidence=evidence, extends_headline=("unavailable",))


def _read_hdfs(read: Callable[[World[Config]], float | None]) -> Callable[[World[Config]], float | None]:
    return lambda world: read(world) if isinstance(world.options.design, Hdfs) else None


def _read_unavailable(world: World[Config]) -> int | None:
    """Only with copysets, because it visits every replica."""
    placement = getattr(world.options.design, "placement", None)
    return unavailable(world) if isinstance(placement, CopysetPlacement) else None


GAUGES: dict[str, Callable[[World[Config]], float | None]] = {
    **{name: partial(total, name=name) for name in ("fenced", "corrupt_reads", "safe_mode_rejections")},
    "counts_blocks": _read_hdfs(lambda world: under_replicated(world) is not None),
    "balancing": _read_hdfs(lambda world: leader(world).balancing),
    "decommissioned": _read_hdfs(lambda world: [*leader(world).liveness.values()].count("decommissioned")),
    "unavailable": _read_unavailable,
}
