"""Checks sentences that count anomalies, losses and unhealthy partitions or blocks.

Stale reads, lost updates, write skews and failed attempts are recounted from operations and node fields. GAUGES and THREATS come from the
segments. For METRICS the trace has no record of its own, so the sentence is compared with the summary, which the systems' tests recount.
"""

import re
from collections import defaultdict
from math import inf

import numpy as np

from tests.reports.claims_text import Shown, claim, require, seconds
from tests.reports.claims_trace import Levels, Reading, Trace

GAUGES = {
    "dropped readings?": "dropped",
    "duplicate readings?": "twice",
    "undelivered readings?": "readings_queued",
    "readings? lost in transit": "lost",
    "stale reads?": "stale",
    "devices? broken by an update": "broken",
    "(?:under-replicated partitions?|blocks? reported under-replicated)": "under_replicated",
    "partitions? below min.insync.replicas": "under_min_isr",
    "offline partitions?": "offline",
    "blocks? reported missing": "lost",
}
METRICS = {
    "devices? broken by an update": ("ever_broken",),
    "will messages? for (?:a live device|live devices)": ("false_wills",),
    "lost writes?": ("changes_lost", "lost"),
    "re-executed map tasks?": ("again",),
    "acknowledged records? lost": ("lost",),
    "records? stored twice": ("stored_twice",),
    "records? read more than once": ("read_again",),
    "records? skipped by consumers": ("passed_over",),
    "records? skipped by an offset reset": ("skipped",),
    "records? before the consumers' starting offset": ("skipped_at_start",),
    "reads? that violates? causality": ("missed",),
    "records? appended twice": ("twice",),
    "unavailable blocks? at the end": ("unavailable",),
}
THREATS = (
    "spoofed responses? accepted",
    "tampered messages? accepted",
    "forged values? read",
    "requests? served with (?:a )?stolen tokens?",
)
"""In the order of an architecture's `threat_accepted`, which has one more column."""


def recount(trace: Trace, noun: str) -> tuple[float, float]:
    """The least and the greatest count that the trace allows."""
    if re.fullmatch("stale reads?", noun) and (reads := stale_reads(trace)):
        return len(reads[0]), len(reads[1])
    if re.fullmatch("lost updates?", noun):
        return lost_updates(trace)
    if re.fullmatch("write skews?", noun):
        return write_skews(trace)
    if re.fullmatch("failed task attempts?", noun):
        count = len({row["attempt"] for change in trace.field("ended") for row in change["value"] if row["how"] == "failed"})
        return count, count
    metric = next((trace.metrics[key]["value"] for key in _lookup(METRICS, noun) or () if key in trace.metrics), None)
    if re.fullmatch("lost writes?", noun) and not metric:
        return 0, len(unread_writes(trace))
    if _lookup(METRICS, noun):
        return metric or 0, metric or 0
    final = levels_of(trace, noun).final
    return final, final


def levels_of(trace: Trace, noun: str) -> Levels:
    """A count over time."""
    for index, pattern in enumerate(THREATS):
        if re.fullmatch(pattern, noun):
            return trace.sampled(trace.figure("threat_accepted", len(THREATS) + 1)[:, index])
    for pattern, figure in (("duplicate side effects?", "duplicates"), ("dead letters?", "dead_letters")):
        if re.fullmatch(pattern, noun):
            return trace.sampled(trace.figure(figure).sum(axis=1))
    require(_lookup(GAUGES, noun) in trace.document.facts.reporting.gauges, f"no checker can count “{noun}”")
    return trace.gauge(_lookup(GAUGES, noun))


def stale_reads(trace: Trace) -> tuple[list[dict], list[dict]] | None:
    """(certainly stale, possibly stale); None unless the keys are registers whose values are written once.

    A read is stale if its value had been overwritten when it began. That is certain if another write began after the value's write had
    ended, and was acknowledged or read before the read began. It is possible if the two writes were concurrent.
    """
    writes = [row for row in trace.operations if row["f"] == "write"]
    reads = [row for row in trace.operations if row["f"] == "read" and row["outcome"] == "ok"]
    by_value = {(row["key"], str(row["value"])): row for row in writes}
    if not writes or any(row["result"] is not None and (row["key"], str(row["result"])) not in by_value for row in reads):
        return None
    visible_ns = {row["id"]: row["completed_ns"] if row["outcome"] == "ok" else inf for row in writes}
    for read in reads:
        if write := by_value.get((read["key"], str(read["result"]))):
            visible_ns[write["id"]] = min(visible_ns[write["id"]], read["completed_ns"])
    certain, possible = [], []
    for read in reads:
        own = by_value.get((read["key"], str(read["result"])))
        others = [row for row in writes if row["key"] == read["key"] and row is not own and visible_ns[row["id"]] <= read["invoked_ns"]]
        if any(not own or (own["outcome"] == "ok" and own["completed_ns"] < row["invoked_ns"]) for row in others):
            certain.append(read)
        if any(not own or own["invoked_ns"] <= visible_ns[row["id"]] for row in others):
            possible.append(read)
    return certain, possible


def lost_updates(trace: Trace) -> tuple[int, int]:
    """An update is lost whenever a version is overwritten again. The least count is of transactions, and the greatest is of keys."""
    overwritten, keys_lost, unknown = set(), [], 0
    for row in sorted(trace.operations, key=lambda row: row["completed_ns"] or inf):
        written = {key for kind, key, _value in row["value"] if kind == "w"}
        if row["outcome"] == "ok":
            versions = {(key, str(value)) for kind, key, value in row["result"] if kind == "r" and key in written}
            keys_lost.append(len(versions & overwritten))
            overwritten |= versions
        elif row["outcome"] != "fail":
            unknown += len(written)
    return sum(count > 0 for count in keys_lost), sum(keys_lost) + unknown


def write_skews(trace: Trace) -> tuple[int, int]:
    """There is one if two transactions each read a version that only the other overwrote.

    Longer cycles of dependencies are write skews too (G2-item), so the greatest count is that of the transactions on any cycle.
    """
    committed = [row["result"] for row in trace.operations if row["outcome"] == "ok"]
    reads, writes = ([{(key, str(value)) for kind, key, value in steps if kind == wanted} for steps in committed] for wanted in "rw")
    overwritten = [{version for version in read if version[0] in dict(written)} for read, written in zip(reads, writes, strict=True)]
    missed = np.array([[bool((read - own) & other) for other in overwritten] for read, own in zip(reads, overwritten, strict=True)])
    precedes = missed | np.array([[bool(written & read) for read in reads] for written in writes])
    for middle in range(len(committed)):
        precedes |= np.outer(precedes[:, middle], precedes[middle])
    unknown = sum(row["outcome"] not in ("ok", "fail") for row in trace.operations)
    return int((missed & missed.T).any()), precedes.trace() + unknown


def unread_writes(trace: Trace) -> list[dict]:
    """The acknowledged writes that may be lost: no read returned them, though their key was read afterwards."""
    reads = defaultdict(list)
    for row in trace.operations:
        if row["f"] in ("read", "poll") and row["outcome"] == "ok":
            reads[row["key"]].append(row)
    return [
        row
        for row in trace.operations
        if row["f"] in ("write", "send") and row["outcome"] == "ok"
        if (later := [read for read in reads[row["key"]] if read["completed_ns"] > row["completed_ns"]])
        if repr(row["value"]) not in str([read["result"] for read in later])
    ]


@claim("there (?:was|were) {N} {TEXT} at {T}")
def passed_state(reading: Reading, count: int, noun: str, moment: Shown) -> None:
    """The gauge had that value then."""
    reading.levels, reading.moment = levels_of(reading.trace, noun), moment
    values = reading.levels.near(moment, 0)
    require(count in values, f"there were {values.min()} to {values.max()}")


@claim("That began after {T} and was over by {T}")
def episode(reading: Reading, start: Shown, stop: Shown) -> None:
    """The count was not yet above 0, and then was 0 again. It was not 0 for longer than a window in between."""
    levels, window_ns = reading.levels, reading.trace.window_ns
    require(not all(levels.near(start, 0) > 0) and 0 in levels.near(stop, 0), "it had begun before, or was not over")
    periods = [span for span in levels.above(0) if span[1] > start.high and span[0] < stop.low]
    edges = [start.high, *(at_ns for span in periods for at_ns in span), stop.low]
    is_tight = all(until_ns - from_ns <= window_ns for from_ns, until_ns in zip(edges[::2], edges[1::2], strict=True))
    require(is_tight and start.low <= reading.moment.value <= stop.high, f"it lasted from {[seconds(*span) for span in periods]}")


@claim("there (?:was|were) {N} {TEXT}")
def counted(reading: Reading, count: int, noun: str) -> None:
    """Over the whole run."""
    reading.subject = noun
    least, most = recount(reading.trace, noun)
    require(least <= count <= most, f"there were {least} to {most}")
    if noun.startswith("stale read") and "stale" in reading.trace.document.facts.reporting.gauges:
        require(count == reading.trace.gauge("stale").final, f"the stage counts {reading.trace.gauge('stale').final}")


@claim("there (?:was|were) at least {N} {TEXT}")
def counted_at_least(reading: Reading, count: int, noun: str) -> None:
    """A lower bound, over the whole run."""
    reading.subject = noun
    most = recount(reading.trace, noun)[1]
    require(0 < count <= most, f"there were at most {most}")


@claim("The count rose between {T} and {T}")
def rose(reading: Reading, start: Shown, stop: Shown) -> None:
    """Those are the first and the last rise."""
    levels, window_ns = levels_of(reading.trace, reading.subject), reading.trace.window_ns
    rises = levels.t[1:][levels.first[1:] > levels.last[:-1]]
    require(len(rises), "it never rose")
    require(start.fits(rises[0], window_ns) and stop.fits(rises[-1], window_ns), f"it rose from {seconds(rises[0], rises[-1])}")


@claim("The clients' history shows the first at {T}")
def first_anomaly(reading: Reading, moment: Shown) -> None:
    """An operation that may be such an anomaly ended then, and none that certainly is ended before."""
    trace = reading.trace
    reads = stale_reads(trace) if reading.subject.startswith("stale") else None
    certain, possible = reads or ([], unread_writes(trace) if reading.subject.startswith("lost write") else trace.operations)
    require(any(row["outcome"] and moment.fits(row["completed_ns"]) for row in possible), "no such operation ended then")
    first_ns = min((row["completed_ns"] for row in certain), default=inf)
    require(first_ns >= moment.low, f"there was one at {seconds(first_ns)}")


@claim("The run ended with {N} (?!unprocessed|requests? left){TEXT}")
def final_state(reading: Reading, count: int, noun: str) -> None:
    """The gauge's last value."""
    reading.levels = levels_of(reading.trace, noun)
    require(count == reading.levels.final, f"it ended with {reading.levels.final}")


@claim("There were none at {T}")
def last_zero(reading: Reading, moment: Shown) -> None:
    """The count is 0 at that time."""
    require(moment.low <= reading.trace.end_ns and 0 in reading.levels.near(moment, 0), "there were some")


def _lookup(table: dict, noun: str) -> str | tuple[str, ...] | None:
    return next((value for pattern, value in table.items() if re.fullmatch(pattern, noun)), None)
