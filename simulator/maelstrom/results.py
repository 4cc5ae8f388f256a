"""The verdict and figures of a finished test."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple, cast

from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.judges.consistency.verdict import NO, UNKNOWN, YES, Verdict
from simulator.maelstrom.client import TIMEOUT, Cause, ClientLog
from simulator.maelstrom.config import Config
from simulator.maelstrom.latency_targets import lag_warning, latency_verdict
from simulator.maelstrom.outputs import Problem, Provenance
from simulator.maelstrom.problems import EXPLAINED, LIMITS, SENTENCES
from simulator.maelstrom.values import Body, Json
from simulator.maelstrom.workloads.base import Record, Workload

PROTOCOL, WORKLOAD, PROGRESS, AVAILABILITY, TARGETS = "protocol", "workload", "progress", "availability", "targets"
"""The groups of checks, in the order in which they are reported."""
HIGH_LAG_MS = 100
OUTCOMES = ("ok", "fail", "info")


class Check(NamedTuple):
    """A verdict with its group and title."""

    group: str
    title: str
    verdict: Verdict

    def row(self) -> Body:
        """The check as JSON. The order that explains a valid history is left out, because it is as long as the history."""
        return cast(Body, {"group": self.group, "title": self.title} | replace(self.verdict, witness=None).row())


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


@dataclass(frozen=True)
class Results:
    """`figures` is JSON. `valid` is "yes", "no" or "unknown"."""

    checks: Sequence[Check]
    figures: Body

    @property
    def valid(self) -> str:
        """ "no" if a check failed, otherwise "unknown" if one is undecided."""
        verdicts = [check.verdict.verdict for check in self.checks]
        return NO if NO in verdicts else UNKNOWN if UNKNOWN in verdicts else YES

    def document(self) -> Body:
        """The results as JSON: `output` of the run's summary."""
        return {"valid": self.valid, "checks": [check.row() for check in self.checks], **self.figures}


def results_of(facts: Facts) -> Results:
    """Check the test. After a problem, the history is incomplete and only that problem is reported."""
    figures = _figures(facts)
    if facts.problem:
        return Results([_problem_check(facts.problem, facts.provenance)], _with_lag_warning(figures, facts))
    progress = _progress(facts)
    checked = facts.workload.check(facts.log.history)
    checks = [Check(WORKLOAD, checked.titles[verdict.model], verdict) for verdict in checked.verdicts]
    checks = [progress, *checks] if progress.verdict.verdict != YES else [*checks, progress]  # it is the cause of the others
    figures["warnings"] = [*(replace(warning, witness=None).row() for warning in checked.warnings), *cast(list[Json], figures["warnings"])]
    figures = _with_lag_warning(figures | dict(checked.figures), facts)
    return Results([*checks, *_availability(facts), *_targets(facts, figures)], figures)


def _figures(facts: Facts) -> Body:
    history, provenance = facts.log.history, facts.provenance
    counts = Counter[tuple[str, str]]([(record.f, record.outcome or "info") for record in history])
    by_f: Body = {f: {outcome: counts[f, outcome] for outcome in OUTCOMES} for f in sorted({record.f for record in history})}
    messages = {"all": facts.client_messages + facts.server_messages, "clients": facts.client_messages, "servers": facts.server_messages}
    return {
        "workload": facts.config.workload,
        "deterministic": facts.config.deterministic,
        "repeatable": provenance.repeatable,
        "operations": {"count": len(history), "ok_fraction": _ok_fraction(history), "by_f": by_f},
        "net": {name: {"msg_count": count, "msgs_per_op": count / len(history) if history else None} for name, count in messages.items()},
        "host_lag_ms": {name.removesuffix("_ms"): ms for name, ms in provenance.lag._asdict().items()} if provenance.lag else None,
        "faults": [action.document() for action in facts.log.faults],
        "warnings": [{"template": cause.template, "values": cause.values} for cause in _warnings(facts)],
    }


def _warnings(facts: Facts) -> Iterator[Cause]:
    yield from (cause for cause in facts.log.causes.values() if cause.is_bug)
    diagnosis = facts.provenance.diagnosis
    if diagnosis and not facts.problem:
        yield Cause(SENTENCES[diagnosis.kind], dict(diagnosis.values))
    yield from _hung_nodes(facts.log)
    if facts.log.extra_field:
        yield facts.log.extra_field


def _with_lag_warning(figures: Body, facts: Facts) -> Body:
    """At most one: a lag that is high in itself also covers what it adds to the stable latencies."""
    lag, warnings = facts.provenance.lag, cast(list[Json], figures["warnings"])
    if not (lag and (lag.p99_ms > HIGH_LAG_MS or lag.max_ms > 10 * HIGH_LAG_MS)):
        return figures | {"warnings": [*warnings, *lag_warning(_quantiles(figures), facts.config, lag)]}
    sentence = N_(
        "The host lagged by up to {lag} ms, so latencies are too high, and timeouts or missing messages may be its fault. "
        "Close other programs, or lower --rate or --node-count."
    )
    warning: Json = {"template": sentence, "values": {"lag": round(lag.max_ms)}}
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


def _progress(facts: Facts) -> Check:
    """Like Jepsen's `stats` checker: each kind of operation must succeed at least once. So must a final read."""
    history, title = facts.log.history, N_("Operations succeed")
    succeeded = dict.fromkeys([*facts.workload.may_never_succeed, *(record.f for record in history if record.outcome == "ok")])
    failed = next((record for record in history if record.f not in succeeded), None)
    if not history:
        return Check(PROGRESS, title, Verdict(PROGRESS, UNKNOWN, N_("The clients invoked no operation. Raise --rate or --time-limit.")))
    finals = [record for record in history if record.final]
    if failed is None and finals and all(record.outcome != "ok" for record in finals):
        sentence = N_("No final read succeeded, although all faults had ended. The nodes may be deadlocked.")
        return Check(PROGRESS, title, Verdict(PROGRESS, NO, sentence, {"node": finals[0].node}, conflict=(finals[0].id,)))
    if failed is None:
        return Check(PROGRESS, title, Verdict(PROGRESS, YES, N_("Each kind of operation succeeded at least once.")))
    cause, diagnosis = facts.log.causes[failed.f], facts.provenance.diagnosis
    why: Json = {"template": cause.template, "values": cause.values}
    if diagnosis and failed.error == TIMEOUT and not cause.is_bug:
        why = {"template": SENTENCES[diagnosis.kind], "values": dict(diagnosis.values)}
    values = {"f": failed.f, "count": sum(record.f == failed.f for record in history), "why": why}
    return Check(PROGRESS, title, Verdict(PROGRESS, NO, N_("No {f} succeeded ({count} invoked). {why}"), values, conflict=(failed.id,)))


def _availability(facts: Facts) -> Iterator[Check]:
    wanted, history, lag = facts.config.availability, facts.log.history, facts.provenance.lag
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
        cause = facts.log.causes[failed[0].f]
        sentence = N_("Only {ok} of {count} operations succeeded, but {wanted} % are required. {why}")
        verdict = Verdict(
            AVAILABILITY, NO, sentence, values | {"why": {"template": cause.template, "values": cause.values}}, conflict=(failed[0].id,)
        )
    yield Check(AVAILABILITY, N_("Availability"), verdict)


def _quantiles(figures: Body) -> dict[str, float]:
    return cast(dict[str, float], figures.get("stable_latency_ms") or {})


def _targets(facts: Facts, figures: Body) -> Iterator[Check]:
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
            yield Check(TARGETS, title, latency_verdict(key, quantiles.get(quantile), limit, config, facts.provenance.lag, quantile == "1"))
