"""Checks sentences about the mechanisms of logs, stores and file systems, by the nodes' fields, their notes and the operations."""

from collections import Counter, defaultdict
from collections.abc import Iterator
from itertools import pairwise
from math import inf, log10

from simulator.engine.clock import MS, S
from tests.reports.claims_counts import recount
from tests.reports.claims_text import Shown, claim, require, seconds
from tests.reports.claims_trace import Reading, Span, Trace, spans


def list_changes(trace: Trace, field: str) -> Iterator[tuple[float, str, object, object]]:
    """(time, node, before, after) of each change of a field."""
    values = {node["id"]: node["fields"].get(field) for node in trace.segments[0].keyframe["nodes"]}
    for row in trace.field(field):
        yield row["at_ns"], row["node"], values.get(row["node"]), row["value"]
        values[row["node"]] = row["value"]


def list_notes(trace: Trace, words: str) -> list[dict]:
    """The notes that contain the words."""
    return [row for row in trace.rows("notes") if words in row["template"]]


def list_groups(trace: Trace) -> list[tuple[float, str, dict]]:
    """(time, broker, summary) whenever a coordinator's summary of the first group changes."""
    return [(row["at_ns"], row["node"], row["value"]["group-0"]) for row in trace.field("groups") if "group-0" in row["value"]]


def count_with_state(trace: Trace, state: str) -> set[int]:
    """Each number of DataNodes that a NameNode had in that state at once."""
    return {[*row["value"].values()].count(state) for row in trace.field("liveness")}


@claim(r"processing outlasted max\.poll\.interval\.ms (?:once|{N} times)(?:, and records were {NAME})?")
def slow_polls(reading: Reading, count: int | None, redelivered: str | None) -> None:
    """Each time, the consumer wrote a note."""
    actual = len(list_notes(reading.trace, "max.poll.interval.ms"))
    require(actual == (count or 1), f"it did {actual} times")
    require(not redelivered or "read_again" in {row["property"] for row in reading.trace.rows("reached")}, "no record was read again")


@claim("rebalancing waited for a silent consumer's {T} session timeout")
def expired_session(reading: Reading, timeout: Shown) -> None:
    """A coordinator removed a member with partitions that had not just said goodbye."""
    trace, options = reading.trace, reading.trace.document.options
    require(timeout.fits(S * (options.consumers if options.consumers.protocol == "classic" else options.coordinators).session_s), "not set")
    removals = [
        (at_ns, member.partition(".")[0])
        for at_ns, _broker, before, after in list_changes(trace, "groups")
        for name in before.keys() & after.keys()
        for member, partitions in before[name]["members"].items()
        if partitions and member not in after[name]["members"]
    ]
    notes = trace.rows("notes")
    silent = [at_ns for at_ns, node in removals if all(row["node"] != node or abs(row["at_ns"] - at_ns) > timeout.low / 2 for row in notes)]
    require(silent, f"the removals are {removals}")


@claim("the group coordinator moved to {NAME} without a rebalance")
def coordinator_moved(reading: Reading, broker: str) -> None:
    """From the last summary at another broker on, the generation is the same."""
    groups = list_groups(reading.trace)
    moves = [index for index, (before, after) in enumerate(pairwise(groups)) if before[1] != after[1] == broker]
    require(any(len({group["generation"] for *_, group in groups[index:]}) == 1 for index in moves), f"it moved at {moves}")


@claim("a zombie producer was fenced")
def fenced_producer(reading: Reading) -> None:
    """It wrote a note."""
    require(list_notes(reading.trace, "{node} is fenced"), "none was")


@claim("no record was duplicated")
def no_duplicate(reading: Reading) -> None:
    """In the logs."""
    require("stored_twice" in reading.trace.metrics and recount(reading.trace, "records stored twice") == (0, 0), "one was")


@claim("the high watermark stalled until the ISR shrank")
def isr_shrink(reading: Reading) -> None:
    """No high watermark of a topic rose for a window, and one did again within two windows of a shrink."""
    trace, highest, rises_ns = reading.trace, Counter(), []
    for row in trace.field("high_watermarks"):
        marks = Counter({name: mark for name, mark in row["value"].items() if not name.startswith("__")})
        rises_ns += [row["at_ns"]] if marks - highest else []
        highest |= marks
    shrinks_ns = [
        at_ns
        for at_ns, _node, before, after in list_changes(trace, "partitions")
        if any(len(state["isr"]) < len(before[name]["isr"]) for name, state in after.items() if name in (before or ()))
    ]
    ends_ns = [until_ns for from_ns, until_ns in pairwise(rises_ns) if until_ns - from_ns >= trace.window_ns]
    require(any(abs(end_ns - at_ns) <= 2 * trace.window_ns for end_ns in ends_ns for at_ns in shrinks_ns), f"stalls ended at {ends_ns}")


def list_read_ages(trace: Trace) -> Iterator[tuple[float, bool]]:
    """For each read that follows a write: the time since the latest was acknowledged, and whether the read missed it."""
    done = [row for row in trace.operations if row["outcome"] == "ok"]
    writes = defaultdict(list)
    for row in done:
        writes[row["key"]] += [row] if row["f"] in ("write", "add") else []
    for read in (row for row in done if row["f"] == "read"):
        if earlier := [row for row in writes[read["key"]] if row["completed_ns"] <= read["invoked_ns"]]:
            if earlier[0]["f"] == "add":
                is_stale = read["result"] < sum(row["value"] for row in earlier)
                yield read["invoked_ns"] - max(row["completed_ns"] for row in earlier), is_stale
                continue
            overwritten = [None, *(row["value"] for row in earlier if row["completed_ns"] < earlier[-1]["invoked_ns"])]
            yield read["invoked_ns"] - earlier[-1]["completed_ns"], read["result"] in overwritten


@claim("staleness fell from {P} of reads just after a write to {P} after 10 ms")
def staleness(reading: Reading, first: Shown, last: Shown) -> None:
    """Just after: within a millisecond."""
    ages = [*list_read_ages(reading.trace)]
    for share, least_ns, most_ns in ((first, 0, MS), (last, 10 * MS, inf)):
        reads = [is_stale for age_ns, is_stale in ages if least_ns <= age_ns < most_ns]
        require(reads and share.fits(sum(reads) / len(reads)), f"{sum(reads)} of {len(reads)} were stale from {seconds(least_ns)} on")


@claim("no read violated causality", "{N} reads? violated causality, yet the replicas converged")
def causality(reading: Reading, count: int = 0) -> None:
    """The store's tests recount the metric."""
    require(count == reading.trace.metrics["missed"]["value"], f"{reading.trace.metrics['missed']['value']} did")
    if count:
        converged(reading)


@claim("the replicas converged")
def converged(reading: Reading) -> None:
    """They had differed."""
    require(reading.trace.system == "replicated_store", "the system does not compare its replicas")
    divergent = reading.trace.gauge("divergent")
    require(divergent.peak > divergent.final == 0, f"{divergent.final} keys differ at the end")


@claim("an in-doubt transaction held its locks for at least {T}")
def held_locks(reading: Reading, span: Shown) -> None:
    """From the first yes vote to the last shard's decision, which the readings miss by less than a window at each end."""
    trace, periods = reading.trace, {}
    for at_ns, _node, before, after in list_changes(trace, "prepared"):
        periods |= {name: (periods.get(name, (at_ns,))[0], trace.end_ns if name in after else at_ns) for name in {*before, *after}}
    final = {row["node"]: row["value"] for row in trace.field("prepared")}
    periods |= {name: (periods[name][0], trace.end_ns) for prepared in final.values() for name in prepared}
    longest_ns = max((stop - start for start, stop in periods.values()), default=0)
    require(span.low <= longest_ns, f"the longest was in doubt for {seconds(longest_ns)}")


@claim("availability was {P}, or {X} nines")
def nines(reading: Reading, share: Shown, count: Shown) -> None:
    """Of the operations that ended."""
    requests = reading.trace.requests
    failed = len(requests.failed) / (len(requests.ok) + len(requests.failed))
    require(failed and share.fits(1 - failed) and count.fits(-log10(failed)), f"{failed:.2%} failed")


@claim("rebalancing moved {P} of the replicas, where an even spread needs {P}")
def resharded(reading: Reading, moved: Shown, least: Shown) -> None:
    """By the nodes' counters, and the sizes of the layouts."""
    trace = reading.trace
    count = sum(max(0, after - (before or 0)) for *_, before, after in list_changes(trace, "moved"))
    require(count, "nothing moved")
    design = trace.document.options.design
    require(moved.fits(count / (design.shards * design.replication)), f"{count} moved")
    sizes = {one["version"]: len(one["nodes"]) for row in trace.field("membership") if row["value"] for one in row["value"]["layouts"]}
    needed = sum(abs(new - old) / max(new, old) for (_, old), (_, new) in pairwise(sorted(sizes.items())))
    require(least.fits(needed), f"it needs {needed:.1%}")


@claim("rebalancing took {N} moves, where an even spread needs {N}")
def resharded_repeatedly(reading: Reading, moved: int, least: int) -> None:
    """The same in replicas."""
    require(reading.trace.field("moved"), "nothing moved")
    design = reading.trace.document.options.design
    replicas = design.shards * design.replication
    resharded(reading, *(Shown(count / replicas, 0.501 / replicas) for count in (moved, least)))


@claim("two NameNodes were active until a JournalNode fenced the one with the older epoch")
def fenced_name_node(reading: Reading) -> None:
    """When one wrote that it was fenced, the other had become active."""
    trace = reading.trace
    active: dict[str, list[tuple[float, bool]]] = {"name_node-0": [(0, True)], "name_node-1": []}
    for row in trace.field("active"):
        active[row["node"]].append((row["at_ns"], row["value"]))
    periods: list[list[Span]] = [spans(history) for history in active.values()]
    times_ns = [row["at_ns"] for row in list_notes(trace, "is fenced by epoch")]
    require(any(all(any(start <= at_ns <= stop for start, stop in own) for own in periods) for at_ns in times_ns), f"active: {periods}")


@claim("the NameNode declared {N} DataNodes? dead after {T} and re-replicated within {T}")
def re_replicated(reading: Reading, count: int, timeout: Shown, span: Shown) -> None:
    """The timeout is that of hdfs-default.xml. Data was copied in a period with under-replicated blocks that took no longer."""
    trace, design = reading.trace, reading.trace.document.options.design
    require(count in count_with_state(trace, "dead"), f"{count_with_state(trace, 'dead')} were dead")
    require(timeout.fits((2 * design.recheck_s + 10 * design.heartbeat_s) * S), "the timeout differs")
    copied, periods = trace.gauge("moved_mb"), trace.gauge("under_replicated").above(0)
    lengths_ns = [stop - start for start, stop in periods if stop < inf and len(set(copied.between(start, stop))) > 1]
    slack_ns = trace.sample_times[1] - trace.sample_times[0]  # a large cluster's gauges are only sampled
    require(lengths_ns and max(lengths_ns) <= span.high + slack_ns, f"it took {lengths_ns}")
    is_interrupted = trace.gauge("lost").peak or any(rows[1:] for node, rows in trace.health.items() if node.startswith("name_node"))
    is_whole = span.within(0, max(stop - start for start, stop in periods if stop < inf) + slack_ns)
    require(is_whole or is_interrupted or trace.field("active"), f"it took only {lengths_ns}")


@claim("a write continued after pipeline recovery")
def recovered(reading: Reading) -> None:
    """By a client's counter."""
    require(any(row["value"] for row in reading.trace.field("recoveries")), "none did")


@claim("a checksum exposed a corrupt replica")
def exposed(reading: Reading) -> None:
    """A replica was corrupt while a read was under way."""
    trace = reading.trace
    corrupt_ns = min((row["at_ns"] for row in trace.field("corrupt") if row["value"]), default=inf)
    require(any(row["f"] == "read" and (row["completed_ns"] or trace.end_ns) >= corrupt_ns for row in trace.operations), "none was read")


@claim("a write continued after pipeline recovery and a checksum exposed a corrupt replica")
def recovered_and_exposed(reading: Reading) -> None:
    """Both."""
    recovered(reading)
    exposed(reading)


@claim("the balancer cut disk imbalance from {P} to {P}(?: and {N} DataNodes? (?:was|were) decommissioned)?")
def balanced(reading: Reading, before: Shown, after: Shown, count: int | None) -> None:
    """The gauge had those values within a window of the balancer's start and end."""
    trace = reading.trace
    periods = spans((row["at_ns"], row["value"]) for row in trace.field("balancing"))
    require(periods and after.value <= before.value, "the balancer never ran")
    for share, times_ns in ((before, [start for start, _stop in periods]), (after, [min(stop, trace.end_ns) for _start, stop in periods])):
        values = [value for at_ns in times_ns for value in trace.gauge("spread").near(Shown(at_ns, 0), trace.window_ns)]
        require(any(share.fits(value, 0.0001) for value in values), f"it was {min(values):.1%} to {max(values):.1%}")
    require(not count or count in count_with_state(trace, "decommissioned"), "not so many were decommissioned")


@claim("the NameNode rejected {N} writes? in safe mode")
def rejected(reading: Reading, count: int) -> None:
    """A write that had already begun ends with an unknown outcome, and without the reason."""
    writes = [row for row in reading.trace.operations if row["f"] != "read"]
    certain, possible = sum(row["result"] == "safe mode" for row in writes), sum(row["outcome"] == "info" for row in writes)
    require(certain <= count <= certain + possible, f"it rejected {certain}")


@claim("{N} of {N} correlated failures took out a whole copyset")
def lost_copysets(reading: Reading, count: int, of: int) -> None:
    """Such a failure stops the last running nodes that have some block."""
    trace = reading.trace
    down = {node: trace.while_node(node, lambda row: row["state"] == "down") for node in trace.health if node.startswith("data_node")}
    crashes = Counter(start for periods in down.values() for start, _stop in periods)
    failures_ns, losses = [at_ns for at_ns, size in crashes.items() if size >= max(2, trace.document.options.design.replication)], 0
    for failure_ns in failures_ns:
        held = {node["id"]: node["fields"]["blocks"] for node in trace.segments[0].keyframe["nodes"] if node["id"] in down}
        held |= {row["node"]: row["value"] for row in trace.field("blocks") if row["node"] in down and row["at_ns"] < failure_ns}
        crashed = [node for node in held if any(start == failure_ns for start, _stop in down[node])]
        running = [node for node in held if not any(start <= failure_ns < stop for start, stop in down[node])]
        losses += bool({block for node in crashed for block in held[node]} - {block for node in running for block in held[node]})
    require((count, of) == (losses, len(failures_ns)), f"{losses} of {len(failures_ns)} did")
