"""The verdict and figures of a finished test."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import NamedTuple, cast

from simulator.engine.action import Action
from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.judges.consistency.verdict import NO, UNKNOWN, YES, Verdict
from simulator.maelstrom.client import TIMEOUT, Cause, ClientLog
from simulator.maelstrom.config import Config
from simulator.maelstrom.coverage import coverage_warnings, exercised
from simulator.maelstrom.latency_targets import lag_warning, latency_verdict
from simulator.maelstrom.outputs import CoreWait, Problem, Provenance
from simulator.maelstrom.problems import EXPLAINED, LIMITS, SENTENCES
from simulator.maelstrom.progress import PROGRESS, failure_counts, progress_verdict, stalled_nodes
from simulator.maelstrom.result_types import CheckRow, Fault, Figures, Output, VerdictRow
from simulator.maelstrom.workloads.base import Record, Workload
from simulator.maelstrom.workloads.counterexamples import Sentence
from simulator.maelstrom.wrong_replies import with_replies_checked

PROTOCOL, WORKLOAD, AVAILABILITY, TARGETS = "protocol", "workload", "availability", "targets"
"""With PROGRESS, the groups of checks."""
MAX_SPANS = 50
HIGH_LAG_MS = 100
DEPEND_ON_SPEED = (PROGRESS, AVAILABILITY, "median_latency", "max_latency", *EXPLAINED, "init_unread", "no_done", "forgot_done")
OUTCOMES = ("ok", "fail", "info")
CHANGED_FILES = N_(
    "The nodes changed their copies of your {files}. If that is state from an earlier run, the verdict may be wrong: "
    "move it out of the current directory, and test again."
)
HIDDEN_FILES = N_(
    "The nodes ran without your {files}, which may be state from an earlier run. If they need it as input, pass --shared-dir."
)
SHARED_DIRECTORY = N_(
    "The program failed in a node's own directory, so all nodes ran in the current one, where files outlast the test. "
    "Keep a node's files in $DISTVIZ_NODE_DIR, and pass --shared-dir to skip the first attempt."
)


class Check(NamedTuple):
    """A verdict with its group and title. spans_ns: its counterexample's operations, the decisive one last, or a crash."""

    group: str
    title: str
    verdict: Verdict
    spans_ns: Sequence[tuple[int, int]] = ()
    involves_final_read: bool = False

    def row(self) -> CheckRow:
        """The check as JSON."""
        verdict = _verdict_row(self.verdict)
        if self.spans_ns:
            return {"group": self.group, "title": self.title, "spans_ns": [[*span] for span in self.spans_ns], **verdict}
        return {"group": self.group, "title": self.title, **verdict}


@dataclass(frozen=True)
class Facts:
    """What a test has observed."""

    config: Config
    workload: Workload
    log: ClientLog
    client_messages: int
    server_messages: int
    problem: Problem | None
    provenance: Provenance
    peer_messages: int = 0
    received: dict[str, int] = field(default_factory=lambda: {"clients": 0, "servers": 0})
    end_ns: int = 0


@dataclass(frozen=True)
class Results:
    """`valid` is "yes", "no" or "unknown". `anomalies` are the warnings that a hunt collects."""

    checks: Sequence[Check]
    figures: Figures
    anomalies: Sequence[Verdict] = ()
    faults: Sequence[Action] = ()

    @property
    def valid(self) -> str:
        """ "no" if a check failed, otherwise "unknown" if one is undecided."""
        verdicts = [check.verdict.verdict for check in self.checks]
        return NO if NO in verdicts else UNKNOWN if UNKNOWN in verdicts else YES

    def document(self) -> Output:
        """The results as JSON: `output` of the run's summary."""
        return {"valid": self.valid, "checks": [check.row() for check in self.checks], **self.figures}


def results_of(facts: Facts) -> Results:
    """Check the test. After a problem, the history is incomplete and only that problem is reported."""
    figures, log = _figures(facts), facts.log
    if facts.problem:
        ended = _unless_starved(_problem_check(facts.problem, facts.provenance), facts)._replace(spans_ns=[(facts.end_ns, facts.end_ns)])
        return Results([ended], _with_lag_warning(figures, facts), faults=log.faults)
    progress = Check(PROGRESS, N_("Operations succeed"), progress_verdict(facts.workload, log, facts.provenance.diagnosis))
    checked = with_replies_checked(facts.workload.check(log.history))
    coverage = exercised(facts.config, log, facts.peer_messages)
    checks = [Check(WORKLOAD, checked.titles[verdict.model], verdict) for verdict in checked.verdicts]
    checks = [progress, *checks] if progress.verdict.verdict != YES else [*checks, progress]  # it is the cause of the others
    figures = {**figures, **checked.figures, "exercised": coverage}
    checks = [_located(_unless_starved(check, facts), log.history) for check in (*checks, *_availability(facts), *_targets(facts, figures))]
    is_malformed = any(cause.is_bug for cause in log.causes.values())
    is_broken = is_malformed or any(check.verdict.verdict == NO for check in checks)
    gaps = () if is_broken else coverage_warnings(coverage, facts.workload, log)
    anomalies = [*checked.warnings, *stalled_nodes(log)]
    is_stall_explained = is_malformed or any(_hung_nodes(log))
    figures["warnings"] = [
        *map(_verdict_row, checked.warnings if is_stall_explained else anomalies),
        *figures["warnings"],
        *map(_sentence_of, gaps),
    ]
    return Results(checks, _with_lag_warning(figures, facts), anomalies, log.faults)


def fault_of(action: Action) -> Fault:
    """An action as the results list it."""
    return Fault(at_ns=action.at_ns, kind=action.kind, target=action.target, params=action.params)


def _verdict_row(verdict: Verdict) -> VerdictRow:
    """The order that explains a valid history is left out, because it is as long as the history."""
    return cast(VerdictRow, replace(verdict, witness=None).row())


def _sentence_of(cause: Cause) -> Sentence:
    return Sentence(template=cause.template, values={**cause.values})


def _figures(facts: Facts) -> Figures:
    history, provenance = facts.log.history, facts.provenance
    counts = Counter[tuple[str, str]]([(record.f, record.outcome or "info") for record in history])
    by_f = {f: {outcome: counts[f, outcome] for outcome in OUTCOMES} for f in sorted({record.f for record in history})}
    messages = {"all": facts.client_messages + facts.server_messages, "clients": facts.client_messages, "servers": facts.server_messages}
    received = {"all": sum(facts.received.values()), **facts.received}
    module: Figures = {"module": provenance.module} if provenance.module else {}
    return {
        "workload": facts.config.workload,
        "deterministic": facts.config.deterministic,
        "repeatable": provenance.repeatable,
        **module,
        "operations": {"count": len(history), "ok_fraction": _ok_fraction(history), "by_f": by_f},
        "net": {
            name: {"msg_count": count, "recv_count": received[name], "msgs_per_op": count / len(history) if history else None}
            for name, count in messages.items()
        },
        "host_lag_ms": {name.removesuffix("_ms"): ms for name, ms in provenance.lag._asdict().items()} if provenance.lag else None,
        "faults": [*map(fault_of, facts.log.faults)],
        "warnings": [*map(_sentence_of, _warnings(facts))],
    }


def _warnings(facts: Facts) -> Iterator[Cause]:
    yield from (cause for cause in facts.log.causes.values() if cause.is_bug)
    diagnosis = facts.provenance.diagnosis
    if diagnosis and not facts.problem:
        yield Cause(SENTENCES[diagnosis.kind], dict(diagnosis.values))
    yield from _hung_nodes(facts.log)
    if facts.log.extra_field:
        yield facts.log.extra_field
    if facts.provenance.starved:
        yield _starvation(facts.provenance.starved)
    if facts.provenance.changed_files:
        yield Cause(CHANGED_FILES, {"files": ", ".join(facts.provenance.changed_files)})
    if facts.provenance.shared_directory:
        yield Cause(SHARED_DIRECTORY, {})
    if facts.provenance.hidden_files:
        yield Cause(HIDDEN_FILES, {"files": ", ".join(facts.provenance.hidden_files)})


def _with_lag_warning(figures: Figures, facts: Facts) -> Figures:
    """At most one: a lag that is high in itself also covers what it adds to the stable latencies."""
    lag, warnings = facts.provenance.lag, figures["warnings"]
    if not (lag and (lag.p99_ms > HIGH_LAG_MS or lag.max_ms > 10 * HIGH_LAG_MS)):
        return figures | {"warnings": [*warnings, *lag_warning(_quantiles(figures), facts.config, lag)]}
    sentence = N_(
        "The host lagged by up to {lag} ms, so latencies are too high, and timeouts or missing messages may be its fault. "
        "Close other programs, or lower --rate or --node-count."
    )
    warning: Sentence = {"template": sentence, "values": {"lag": round(lag.max_ms)}}
    return figures | {"warnings": [*warnings, warning]}


def _hung_nodes(log: ClientLog) -> Iterator[Cause]:
    """One warning for the nodes that once worked, but let all their later requests time out, also one that no fault explains."""
    answered_ns = {record.node: record.completed_ns for record in log.history if record.outcome == "ok"}
    last = {record.node: record for record in log.history}
    hung = sorted(
        (at_ns or 0, node)
        for node, at_ns in answered_ns.items()
        if last[node].error == TIMEOUT and (last[node].final or last[node].invoked_ns > (log.last_fault_ns or 0))
    )
    if hung and not any(cause.is_bug for cause in log.causes.values()):
        sentence = N_(
            "{node} completed no operation after {time}, and its last request timed out without a fault. "
            "It may be deadlocked. Such nodes: {count}."
        )
        yield Cause(sentence, {"node": hung[0][1], "time": f"{hung[0][0] / S:.2f} s", "count": len(hung)})


def _ok_fraction(history: Sequence[Record]) -> float | None:
    return sum(record.outcome == "ok" for record in history) / len(history) if history else None


def _problem_check(problem: Problem, provenance: Provenance) -> Check:
    if provenance.diagnosis and problem.kind in EXPLAINED:
        problem = provenance.diagnosis
    verdict = Verdict(problem.kind, UNKNOWN if problem.kind in LIMITS else NO, SENTENCES[problem.kind], dict(problem.values))
    return Check(PROTOCOL, N_("Limits") if problem.kind in LIMITS else N_("Protocol"), verdict)


def _located(check: Check, history: Sequence[Record]) -> Check:
    """With the times of its counterexample."""
    records = [history[number] for number in check.verdict.conflict or ()]
    records.sort(key=lambda record: (record.id == check.verdict.more.get("decisive"), record.completed_ns or 0))
    spans_ns = [(record.invoked_ns, record.completed_ns or record.invoked_ns) for record in records]
    return check._replace(spans_ns=spans_ns[-MAX_SPANS:], involves_final_read=any(record.final for record in records))


def _unless_starved(check: Check, facts: Facts) -> Check:
    """Nodes without a core are slow through no fault of their own. A wrong reply is wrong on any machine."""
    starved, verdict = facts.provenance.starved, check.verdict
    if not starved or verdict.verdict != NO:
        return check
    is_unanswered_echo = verdict.model == "echo" and all(facts.log.history[number].error == TIMEOUT for number in verdict.conflict or ())
    is_malformed = facts.provenance.diagnosis or any(cause.is_bug for cause in facts.log.causes.values())
    if (verdict.model not in DEPEND_ON_SPEED and not is_unanswered_echo) or (is_malformed and check.group != PROTOCOL):
        return check
    first, second = ({"template": part.template, "values": part.values} for part in (_starvation(starved), verdict))
    values = {"first": first, "second": second, "node": verdict.values.get("node", starved.node)}
    return check._replace(verdict=Verdict(verdict.model, UNKNOWN, N_("{first} {second}"), values))


def _starvation(wait: CoreWait) -> Cause:
    sentence = N_(
        "{node} waited for a CPU core for {waited} of {lifetime} s, which may explain timeouts and delays. "
        "Close other programs, lower --node-count, or look for a busy loop."
    )
    return Cause(sentence, {"node": wait.node, "waited": f"{wait.waited_s:.1f}", "lifetime": f"{wait.lifetime_s:.1f}"})


def _availability(facts: Facts) -> Iterator[Check]:
    wanted, lag = facts.config.availability, facts.provenance.lag
    history = [record for record in facts.log.history if record.outcome]  # an unfinished final poll has not failed
    if wanted is None or not history:
        return
    failed = [record for record in history if record.outcome != "ok"]
    values = {"ok": len(history) - len(failed), "count": len(history), "wanted": f"{100 * wanted:g}"}
    timeouts = sum(record.error == TIMEOUT for record in failed)
    if (len(history) - len(failed)) / len(history) >= wanted:
        verdict = Verdict(AVAILABILITY, YES, N_("{ok} of {count} operations succeeded; {wanted} % are required."), values)
    elif lag and 2e6 * lag.max_ms >= facts.config.timeout_ns and (len(history) - len(failed) + timeouts) / len(history) >= wanted:
        sentence = N_("No verdict: the host itself lagged by up to {lag} ms, which could have caused the timeouts.")
        verdict = Verdict(AVAILABILITY, UNKNOWN, sentence, {"lag": round(lag.max_ms)})
    else:
        why = failure_counts(failed, facts.log, facts.config.time_limit_s)
        sentence = N_("Only {ok} of {count} operations succeeded, but {wanted} % are required. {why}")
        verdict = Verdict(AVAILABILITY, NO, sentence, values | {"why": why}, conflict=(failed[0].id,))
    yield Check(AVAILABILITY, N_("Availability"), verdict)


def _quantiles(figures: Figures) -> dict[str, int]:
    return figures.get("stable_latency_ms") or {}


def _targets(facts: Facts, figures: Figures) -> Iterator[Check]:
    config, targets = facts.config, facts.config.targets
    if targets.msgs_per_op is not None and facts.log.history:
        value = facts.server_messages / len(facts.log.history)
        is_met = value < targets.msgs_per_op
        sentence = (
            N_("{value} messages per operation is below the target of {limit}.")
            if is_met
            else N_("{value} messages per operation is not below the target of {limit}.")
        )
        values = {"value": f"{value:.2f}", "limit": f"{targets.msgs_per_op:g}"}
        yield Check(TARGETS, N_("Messages per operation"), Verdict("msgs_per_op", YES if is_met else NO, sentence, values))
    quantiles = _quantiles(figures)
    for key, title, quantile, limit in (
        ("median_latency", N_("Median stable latency"), "0.5", targets.median_latency_ms),
        ("max_latency", N_("Maximum stable latency"), "1", targets.max_latency_ms),
    ):
        if limit is not None:
            value_ms = quantiles.get(quantile)
            if figures.get("missing") and (value_ms or 0) < limit:  # without the elements that never arrived, it is only a lower bound
                value_ms = None
            yield Check(TARGETS, title, latency_verdict(key, value_ms, limit, config, facts.provenance.lag, quantile == "1"))
