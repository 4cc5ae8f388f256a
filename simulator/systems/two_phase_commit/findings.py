"""What the report of a run says about atomic commit: the transactions that were decided, those that blocked, and how others got out."""

from collections.abc import Iterator

from simulator.engine.clock import MS, S
from simulator.engine.findings import Duration, Findings, FinishedRun, Noun, Observation, Text, find_episode, plural
from simulator.engine.words import N_
from simulator.engine.world import World
from simulator.judges.thresholds import LONG_SHARE, NOTICEABLE_NS
from simulator.parts.occurrences import make_gauges, observe_occurrences
from simulator.systems.two_phase_commit.config import Config
from simulator.systems.two_phase_commit.worker import Worker

TRANSACTION = Noun(N_("transaction"), (N_("{count} transaction"), N_("{count} transactions")))
IN_DOUBT = N_("A participant that has voted yes can neither commit nor abort until it learns the decision, and keeps its locks.")
WAYS_OUT = {
    "lock_timeout": (N_("{count} transaction timed out waiting for a lock"), N_("{count} transactions timed out waiting for locks")),
    "cooperative_termination": (
        N_("participants learned the outcome of {count} transaction from each other"),
        N_("participants learned the outcomes of {count} transactions from each other"),
    ),
    "unilateral_abort": (
        N_("participants that had not voted aborted {count} transaction on their own"),
        N_("participants that had not voted aborted {count} transactions on their own"),
    ),
}
"""By kind of finding: how a participant stops waiting without the coordinator."""
LOCK_WAITS = (
    N_("{count} transaction waited for a lock and none succeeded for {time}"),
    N_("{count} transactions waited for locks and none succeeded for {time}"),
)


def observe(run: FinishedRun[Config]) -> Iterator[Observation]:
    """A transaction is blocked if it stays in doubt noticeably long, and beyond the participants' timeout."""
    limit_ms = max(NOTICEABLE_NS / MS, run.options.doubt_timeout_ms)
    open_ms, longest_ms = run.metric("open_doubt_ms") or 0, run.metric("longest_doubt_ms") or 0
    if open_ms >= limit_ms:
        yield _observe_open_doubt(run, open_ms)
    elif longest_ms >= limit_ms:
        yield _observe_past_doubt(run, longest_ms)
    yield _observe_decisions(run)
    if max(open_ms, longest_ms) >= limit_ms:
        yield from _observe_lock_waits(run)
    for kind, forms in WAYS_OUT.items():
        yield from observe_occurrences(run, kind, "note", forms)


def count_waiting_transactions(world: World[Config]) -> int:
    """The gauge `waiting` counts a transaction once for each participant at which it waits."""
    return len({txn for node in world.of(Worker) if node.engine_state in ("up", "paused") for txn in node.waiting})


def _observe_lock_waits(run: FinishedRun[Config]) -> Iterator[Observation]:
    """The most transactions that waited for locks at once in the longest noticeable period without a success."""
    stalls = run.timeline["stalls"] if run.timeline else []
    from_ns, until_ns = max(((stall["from_ns"], stall["until_ns"]) for stall in stalls), key=lambda span: span[1] - span[0], default=(0, 0))
    readings = [(at_ns, count) for at_ns, count in run.gauge("waiting_transactions") if from_ns <= at_ns <= until_ns]
    peak_ns, peak = max(readings, key=lambda reading: reading[1], default=(0, 0))
    if peak and until_ns - from_ns >= NOTICEABLE_NS:
        yield Observation(
            "lock_waits",
            "note",
            plural(peak, LOCK_WAITS, time=Duration(until_ns - from_ns)),
            gauge="waiting",
            evidence={"count": peak},
            window=(from_ns, until_ns),
            at_ns=peak_ns,
            extends_headline=True,
        )


def _observe_decisions(run: FinishedRun[Config]) -> Observation:
    committed, aborted = run.metric("committed") or 0, run.metric("aborted") or 0
    evidence = {"committed": committed, "aborted": aborted}
    if not committed:
        return Observation("decisions", "undecided", Text(N_("no transaction committed")), evidence=evidence)
    forms = N_("{count} transaction committed"), N_("{count} transactions committed")
    if aborted:
        forms = N_("{count} transaction committed and {aborted} aborted"), N_("{count} transactions committed and {aborted} aborted")
    return Observation("decisions", "ok", plural(committed, forms, aborted=aborted), evidence=evidence)


def _observe_open_doubt(run: FinishedRun[Config], doubt_ms: float) -> Observation:
    return Observation(
        "blocked",
        "failure",
        Text(N_("a transaction was still blocked in doubt at the end, after {time}"), time=Duration(doubt_ms * MS)),
        [Text(IN_DOUBT)],
        Text(N_("a transaction that stays blocked")),
        amount=doubt_ms,
        lasts=True,
        metric="open_doubt_ms",
        gauge="oldest_doubt_s",
        evidence={"ms": doubt_ms, "ended": False},
        window=(max(0, run.end_ns - round(doubt_ms * MS)), run.end_ns),
    )


def _observe_past_doubt(run: FinishedRun[Config], doubt_ms: float) -> Observation:
    length, seen = Duration(doubt_ms * MS), find_episode(run.gauge("oldest_doubt_s"), 0)
    from_ns = max(0, seen.peak_ns - round(seen.peak * S)) if seen else 0
    return Observation(
        "blocked",
        "failure" if length.ns >= LONG_SHARE * run.end_ns else "warning",
        Text(N_("a transaction was blocked in doubt for {time}"), time=length),
        [Text(IN_DOUBT)],
        Text(N_("a transaction blocked for {time}"), time=length),
        amount=doubt_ms,
        metric="longest_doubt_ms",
        gauge="oldest_doubt_s",
        evidence={"ms": doubt_ms, "ended": True},
        window=(from_ns, min(run.end_ns, from_ns + round(length.ns))) if seen else None,
        at_ns=seen.peak_ns if seen else None,
    )


GAUGES = {**make_gauges(*WAYS_OUT), "waiting_transactions": count_waiting_transactions}
FINDINGS = Findings(observe=observe, gauges=GAUGES, noun=TRANSACTION)
