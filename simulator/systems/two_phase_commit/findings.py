"""What the report of a run says about atomic commit: the transactions that were decided, and those that blocked."""

from collections.abc import Iterator

from simulator.engine.clock import MS, S
from simulator.engine.findings import Duration, Findings, FinishedRun, Noun, Observation, Text, find_episode, plural
from simulator.engine.words import N_
from simulator.judges.thresholds import LONG_SHARE, NOTICEABLE_NS
from simulator.systems.two_phase_commit.config import Config

TRANSACTION = Noun(N_("transaction"), (N_("{count} transaction"), N_("{count} transactions")))
IN_DOUBT = N_("A participant that has voted yes can neither commit nor abort until it learns the decision, and keeps its locks.")


def observe(run: FinishedRun[Config]) -> Iterator[Observation]:
    """A transaction is blocked if it stays in doubt noticeably long, and beyond the participants' timeout."""
    limit_ms = max(NOTICEABLE_NS / MS, run.options.doubt_timeout_ms)
    if (open_ms := run.metric("open_doubt_ms") or 0) >= limit_ms:
        yield _observe_open_doubt(run, open_ms)
    elif (longest_ms := run.metric("longest_doubt_ms") or 0) >= limit_ms:
        yield _observe_past_doubt(run, longest_ms)
    yield _observe_decisions(run)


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


FINDINGS = Findings(observe=observe, noun=TRANSACTION)
