"""Checks that each kind of operation succeeds, and separates a program's failure from bad luck and from the effect of faults."""

from collections import Counter
from collections.abc import Iterator, Sequence

from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.judges.consistency.verdict import NO, UNKNOWN, YES, Verdict
from simulator.maelstrom.client import TIMEOUT, Cause, ClientLog
from simulator.maelstrom.outputs import Problem
from simulator.maelstrom.phases import FINAL_READ_NS
from simulator.maelstrom.problems import SENTENCES
from simulator.maelstrom.services import KEY_DOES_NOT_EXIST, PRECONDITION_FAILED
from simulator.maelstrom.values import Json
from simulator.maelstrom.workloads.base import Record, Workload
from simulator.maelstrom.workloads.counterexamples import Sentence, joined, sentence

PROGRESS = "progress"

ERROR_NAMES = {
    1: "node-not-found",
    10: "not-supported",
    11: "temporarily-unavailable",
    12: "malformed-request",
    13: "crash",
    14: "abort",
    20: "key-does-not-exist",
    21: "key-already-exists",
    22: "precondition-failed",
    30: "txn-conflict",
}
NOT_IMPLEMENTED, TRANSIENT = (10, 12), (11, 14, 20, 22, 30)
SETTLING_NS = 2 * S
"""After a fault, nodes may take this long to elect a leader or to catch up."""
MIN_HEALTHY_FAILURES = 5
"""In a test with faults, or with errors that a retry may cure, fewer failures prove nothing."""
MAX_REFUSALS = 100
"""One cas in five matches, so this many in a row fail less than once in a billion tests."""
MIN_STALL_NS = 5 * S
MAX_LISTED = 4
STALLED = N_("{node} served no operation after {time}. Its requests failed even on a cluster healthy for {seconds} s: {counts}.")


def progress_verdict(workload: Workload, log: ClientLog, diagnosis: Problem | None) -> Verdict:
    """Like Jepsen's `stats` checker: each kind of operation must succeed at least once. So must a final read."""
    if not log.history:
        return Verdict(PROGRESS, UNKNOWN, N_("The clients invoked no operation. Raise --rate or --time-limit."))
    ended = ([record for record in records if record.outcome] for records in without_success(log))
    verdicts = [_of_kind(records, workload, log, diagnosis) for records in ended if records]
    finals = [record for record in log.history if record.final]
    if finals and all(record.outcome != "ok" for record in finals):
        verdicts.append(_without_final_read(finals))
    passed = Verdict(PROGRESS, YES, N_("Each kind of operation succeeded at least once."))
    return min(verdicts, key=lambda verdict: (NO, UNKNOWN, YES).index(verdict.verdict), default=passed)


def stalled_nodes(log: ClientLog) -> list[Verdict]:
    """A warning of the first node that once worked, but from some time on served nothing, also while the cluster was healthy."""
    last_served_ns = _last_served_ns(log.history)
    for node, failures in _healthy_failures_after(last_served_ns, log).items():
        if _is_stall(failures):
            time = f"{last_served_ns[node] / S:.2f} s"
            values = {"node": node, "time": time, "counts": _counts(failures), "seconds": SETTLING_NS // S}
            return [Verdict("stalled", YES, STALLED, values)]
    return []


def was_served(record: Record) -> bool:
    """Whether the operation succeeded, or was refused because of the data."""
    return record.outcome == "ok" or record.error in (KEY_DOES_NOT_EXIST, PRECONDITION_FAILED)


def without_success(log: ClientLog) -> list[list[Record]]:
    """The operations of each kind that never succeeded."""
    succeeded = {record.f for record in log.history if record.outcome == "ok"}
    kinds = dict.fromkeys(record.f for record in log.history if record.f not in succeeded)
    return [[record for record in log.history if record.f == kind] for kind in kinds]


def failure_counts(failed: Sequence[Record], log: ClientLog, time_limit_s: float) -> Sentence:
    """A sentence with the errors and timeouts of `failed`, against the time under faults."""
    if not log.periods:
        return sentence(N_("Outcomes: {counts}. No fault was injected."), counts=_counts(failed))
    template = N_(
        "Outcomes: {counts}. Faults were active for {faulty} of {load} s, and {count} of these operations ran during a fault "
        "or within {settling} s after one."
    )
    times = {"faulty": f"{round(log.faulty_ns / S, 2):g}", "load": f"{time_limit_s:g}", "settling": SETTLING_NS // S}
    return sentence(template, counts=_counts(failed), count=sum(log.met_fault(record, SETTLING_NS) for record in failed), **times)


def _last_served_ns(history: Sequence[Record]) -> dict[str, int]:
    """When each node last served an operation. One that never did is left out."""
    last_ns: dict[str, int] = {}
    for record in filter(was_served, history):
        last_ns[record.node] = max(last_ns.get(record.node, 0), record.completed_ns or 0)
    return last_ns


def _healthy_failures_after(last_served_ns: dict[str, int], log: ClientLog) -> dict[str, list[Record]]:
    """By node, the operations that began after the last one that it served, and whose failure no fault explains."""
    failures: dict[str, list[Record]] = {}
    for record in log.history:
        is_later = record.node in last_served_ns and record.invoked_ns > last_served_ns[record.node]
        if is_later and record.outcome and not log.met_fault(record, SETTLING_NS):
            failures.setdefault(record.node, []).append(record)
    return failures


def _is_stall(failures: Sequence[Record]) -> bool:
    """Whether a node's failures are too many, and last too long, to be bad luck."""
    # A client that waits for its timeout sends few requests, so timeouts count however few they are.
    are_enough = len(failures) >= MIN_HEALTHY_FAILURES or all(record.error == TIMEOUT for record in failures)
    duration_ns = (failures[-1].completed_ns or 0) - failures[0].invoked_ns
    return are_enough and duration_ns >= MIN_STALL_NS


def _without_final_read(finals: list[Record]) -> Verdict:
    """A read without an outcome got a reply to each request in time: the test ended it, not the program."""
    if unfinished := next((record for record in finals if record.outcome is None), None):
        template = N_(
            "The final polls were still paging when their {seconds} s ran out. Return more records for each poll, or lower --rate."
        )
        return Verdict(PROGRESS, UNKNOWN, template, {"node": unfinished.node, "seconds": FINAL_READ_NS // S}, conflict=(unfinished.id,))
    stuck = sentence(N_("No final read succeeded, although all faults had ended. The nodes may be deadlocked."))
    stuck = stuck if any(record.error == TIMEOUT for record in finals) else sentence(N_("No final read succeeded."))
    values = {"node": finals[0].node, "sentence": stuck, "counts": _counts(finals)}
    return Verdict(PROGRESS, NO, N_("{sentence} Outcomes: {counts}."), values, conflict=(finals[0].id,))


def _of_kind(records: list[Record], workload: Workload, log: ClientLog, diagnosis: Problem | None) -> Verdict:
    kind, config = records[0].f, workload.config
    cause = log.causes.get(kind)
    if diagnosis and records[0].error == TIMEOUT and not (cause and cause.is_bug):
        cause = Cause(SENTENCES[diagnosis.kind], dict(diagnosis.values), True)
    refusals = set(_proper_refusals(log.history) if config.workload == "lin-kv" else ())
    failed = [record for record in records if record.id not in refusals]
    healthy = [record for record in failed if not log.met_fault(record, SETTLING_NS)]
    is_answered = len(failed) < len(records)
    values: dict[str, object] = {"f": kind, "count": len(records), "why": failure_counts(records, log, config.time_limit_s)}
    is_broken = (cause and cause.is_bug) or any(record.error in NOT_IMPLEMENTED for record in failed)
    is_wrongly_refused = sum(record.error in (KEY_DOES_NOT_EXIST, PRECONDITION_FAILED) for record in failed) >= MIN_HEALTHY_FAILURES
    may_be_luck = log.periods or all(record.error in TRANSIENT for record in failed)
    is_stuck = not is_answered and len(healthy) >= (MIN_HEALTHY_FAILURES if may_be_luck else 1)
    if is_broken or is_wrongly_refused or is_stuck:
        is_typical = len({record.error for record in records}) == 1 and (is_broken or not log.periods)
        if cause and (cause.is_bug or is_typical):
            values["why"] = sentence(N_("{first} {second}"), first=sentence(cause.template, **cause.values), second=values["why"])
        first = (healthy or failed or records)[0]
        values["node"] = cause.values["node"] if cause and cause.is_bug else first.node
        return Verdict(PROGRESS, NO, N_("No {f} succeeded ({count} invoked). {why}"), values, conflict=(first.id,))
    if is_answered:
        template = N_("No {f} succeeded ({count} invoked), but the errors 20 and 22 are proper replies and count as progress. {why}")
        return Verdict(PROGRESS, YES, template, values)
    template = N_("No {f} succeeded ({count} invoked), but too few of them met a healthy cluster for a verdict. {why} Raise --time-limit.")
    return Verdict(PROGRESS, UNKNOWN, template, values | {"node": failed[0].node}, conflict=(failed[0].id,))


def _proper_refusals(history: Sequence[Record]) -> Iterator[int]:
    """The reads and cas operations whose error 20 or 22 agrees with the last acknowledged write of their key, and is not too frequent."""
    written: dict[str | None, tuple[int, Json]] = {}  # when the key came to exist, and its last value
    mismatches = 0
    for record in sorted(history, key=lambda record: record.completed_ns or 0):
        since_ns, value = written.get(record.key, (record.completed_ns or 0, None))
        if record.f == "write":
            if record.outcome == "ok":
                written[record.key] = since_ns, record.value
        elif record.error in (KEY_DOES_NOT_EXIST, PRECONDITION_FAILED) and since_ns >= record.invoked_ns:
            yield record.id
        elif record.error == PRECONDITION_FAILED and isinstance(record.value, list) and record.value[0] != value:
            mismatches += 1
            if mismatches <= MAX_REFUSALS:
                yield record.id


def _counts(records: Sequence[Record]) -> Sentence:
    counts = Counter(record.error for record in records).most_common()
    parts = [_count(code, count) for code, count in counts[:MAX_LISTED]]
    if others := sum(count for _code, count in counts[MAX_LISTED:]):
        parts.append(sentence(N_("{count:,} × another error"), count=others))
    return joined(parts, N_("{first}, {second}"))


def _count(code: int | None, count: int) -> Sentence:
    if not code:
        return sentence(N_("{count:,} × malformed reply") if code is None else N_("{count:,} × timeout"), count=count)
    return sentence(N_("{count:,} × error {code}"), count=count, code=f"{code} ({ERROR_NAMES[code]})" if code in ERROR_NAMES else str(code))
