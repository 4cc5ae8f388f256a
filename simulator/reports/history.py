"""The report of a history check. It imports no scenario code, which `distviz judge` does not need."""

import json
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import NotRequired, TypedDict

from simulator.engine.words import N_
from simulator.judges.consistency.evidence import SESSION_GUARANTEES, Evidence
from simulator.judges.consistency.history import History, Operation
from simulator.judges.consistency.verdict import MODELS, NO, UNKNOWN, YES
from simulator.judges.consistency.vocabulary import ANSWERED
from simulator.judges.transactions.anomaly import MODELS as LEVELS
from simulator.reports.model import Cell, Column, Report, ReportFinding, Row, Severity, Table, worst_first
from simulator.reports.sentences import capitalised, counted, joined, listed, sentence
from simulator.reports.units import number
from simulator.scenarios.mistake import Phrase

IMPLIED: dict[str, tuple[str, ...]] = {
    "linearizable": (*MODELS[1:], *LEVELS),
    "sequential": ("causal", *SESSION_GUARANTEES),
    "causal": SESSION_GUARANTEES,
    "strict-serializable": LEVELS[1:],
    "serializable": LEVELS[2:],
    "snapshot-isolation": LEVELS[4:],
    "repeatable-read": LEVELS[4:],
    "read-committed": LEVELS[5:],
    "exactly_once": ("at_least_once", "at_most_once"),
}
"""The weaker models of each. If it holds, it does not matter that they are undecided."""
NAMES = {
    "linearizable": N_("linearizability"),
    "sequential": N_("sequential consistency"),
    "causal": N_("causal consistency"),
    "read_your_writes": N_("read-your-writes"),
    "monotonic_reads": N_("monotonic reads"),
    "monotonic_writes": N_("monotonic writes"),
    "writes_follow_reads": N_("writes-follow-reads"),
    "convergence": N_("convergence"),
    "strict-serializable": N_("strict serializability"),
    "serializable": N_("serializability"),
    "snapshot-isolation": N_("snapshot isolation"),
    "repeatable-read": N_("repeatable read"),
    "read-committed": N_("read committed"),
    "read-uncommitted": N_("read uncommitted"),
    "exactly_once": N_("exactly-once delivery"),
    "at_least_once": N_("at-least-once delivery"),
    "at_most_once": N_("at-most-once delivery"),
    "in_order": N_("ordered delivery"),
    "one_log": N_("log consistency"),
}
SEVERITIES = {NO: Severity.VIOLATION, UNKNOWN: Severity.UNDECIDED, YES: Severity.OK}
OUTCOMES = {NO: N_("violated"), UNKNOWN: N_("undecided"), YES: N_("holds")}
CLAIMS = {
    NO: N_("the history violates {models}"),
    UNKNOWN: N_("there is no verdict on {models}"),
    YES: N_("the history satisfies {models}"),
}
CLAIMS_ON_SEVERAL = {
    NO: N_("a model is violated in {count} of {all} histories"),
    UNKNOWN: N_("there is no verdict on {count} of {all} histories"),
    YES: N_("all {all} histories satisfy their models"),
}
ENDINGS = {"ok": N_("completed at {end}"), "fail": N_("failed at {end}"), "info": N_("outcome unknown")}
ANOMALIES = {
    "stale": N_("stale reads"),
    "lost": N_("lost writes"),
    "duplicated": N_("duplicated writes"),
    "unseen": N_("acknowledged records never read"),
}
NO_READ = N_("Without a successful read, nothing in this history could have contradicted a model.")
NO_WRITE = N_("Without an acknowledged write, the check could not have found a lost one.")
IDS_SHOWN = 10


class ModelRow(TypedDict):
    """The verdict on one model. anomaly: the name of the one that violates it. unseen: records of a log that were never read."""

    model: str
    title: str
    verdict: str
    sentence: str
    conflict: list[int] | None
    smallest: bool
    anomaly: NotRequired[str]
    unseen: NotRequired[int]


class Anomaly(TypedDict):
    """An anomaly between transactions. Each of its steps has a "sentence"."""

    name: str
    title: str
    sentence: str
    count: int
    steps: list[dict[str, str]]


class Judged(TypedDict):
    """What the checkers found; see histories/verdicts.py. anomalies: operation IDs by a key of ANOMALIES."""

    verdict: str
    verdicts: list[ModelRow]
    anomalies: dict[str, list[int]]
    isolation: list[Anomaly] | None


def overall(verdicts: Mapping[str, str]) -> str:
    """ "no" if a model is violated; else "unknown" if none was checked or one that no other implies is undecided; else "yes"."""
    return NO if NO in verdicts.values() else UNKNOWN if _undecided(verdicts) or not verdicts else YES


def history_report(history: History, judged: Judged, guessed: bool = False, expected: str | None = None) -> Report:
    """guessed: the initial value was inferred. expected: the verdict on linearizability that the file itself records."""
    evidence, verdicts = Evidence.of(history.operations), {row["model"]: row["verdict"] for row in judged["verdicts"]}
    claim, severity, warnings = _claim(history, verdicts), SEVERITIES[judged["verdict"]], []
    if severity is Severity.OK and not (evidence.reads and evidence.writes):
        template = N_("{claim}, but no write succeeded") if evidence.reads else N_("{claim}, but no read succeeded")
        claim, severity = Phrase(template, claim=claim), Severity.WARNING
        warnings.append(Phrase(NO_WRITE if evidence.reads else NO_READ))
    elif severity is Severity.OK and (unseen := next((count for kind, count, _ in anomaly_counts(judged) if kind == "unseen"), 0)):
        forms = (
            N_("{claim}, but {count} acknowledged record was never read"),
            N_("{claim}, but {count} acknowledged records were never read"),
        )
        claim = counted(unseen, forms, claim=claim)
    basis, found = _basis(history, evidence), verdicts.get("linearizable")
    if expected and found == expected:
        basis = joined(basis, Phrase(N_("This matches the linearizability verdict recorded in the file.")))
    elif expected and found:
        warnings.append(Phrase(N_("This differs from the linearizability verdict recorded in the file.")))
    initial = Phrase(N_("an inferred initial value of {value}"), value=json.dumps(history.initial)) if guessed else ""
    cells = {verdict: Cell(verdict, Phrase(word), severity=SEVERITIES[verdict]) for verdict, word in OUTCOMES.items()}
    rows = tuple(Row(row["title"], (cells[row["verdict"]],)) for row in judged["verdicts"])
    tables = (Table("models", Phrase(N_("Models")), (Column("verdict", Phrase(N_("Verdict")), "text"),), rows),) if rows else ()
    report = _report(judged["verdict"], claim, initial, [*_models(history, judged), *_anomalies(judged)])
    return replace(report, severity=severity, basis=basis, tables=tables, warnings=tuple(warnings))


def histories_report(reports: Sequence[tuple[str, Report]]) -> Report:
    """The report on all histories of a file or folder, from the name and report of each."""
    if len(reports) == 1:
        return reports[0][1]
    findings = []
    for place, (name, report) in enumerate(reports, 1):
        title = labelled(name or Phrase(N_("History {number}"), number=place), report.headline)
        findings.append(ReportFinding("history", report.severity, title, report.basis))
    verdicts, guesses = [report.outcome for _name, report in reports], sum(bool(report.assumptions) for _name, report in reports)
    worst = min(verdicts, key=list(SEVERITIES).index)
    claim = Phrase(CLAIMS_ON_SEVERAL[worst], count=number(verdicts.count(worst)), all=number(len(verdicts)))
    initial = counted(guesses, (N_("an inferred initial value in {count} history"), N_("inferred initial values in {count} histories")))
    report = _report(worst, claim, initial if guesses else "", findings)
    return replace(report, severity=report.findings[0].severity) if worst == YES else report


def labelled(label: str, text: str) -> Phrase:
    """`text` after `label` and a colon."""
    return Phrase(N_("{name}: {sentence}"), name=label, sentence=text)


def operation_step(operation: Operation) -> Phrase:
    """One operation in a line. Its times are as in the file, so that they can be searched for."""
    call = operation.f if operation.key is None else Phrase(N_("{call}, key {key}"), call=operation.f, key=operation.key)
    if operation.value is not None:
        call = Phrase(N_("{call}, value {value}"), call=call, value=json.dumps(operation.value))
    if operation.f in (*ANSWERED, "poll", "send") and operation.outcome == "ok":
        call = Phrase(N_("{call}, returned {value}"), call=call, value=json.dumps(operation.result))
    end = Phrase(ENDINGS["info" if operation.completed_ns is None else operation.outcome], end=operation.completed_ns)
    client = Phrase(N_("client {number}"), number=operation.client) if operation.client.isdecimal() else operation.client
    template = N_("operation {id} by {client}: {call} (invoked at {start}, {end})")
    return Phrase(template, id=operation.id, client=client, call=call, start=operation.invoked_ns, end=end)


def anomaly_counts(judged: Judged) -> Iterator[tuple[str, int, Phrase]]:
    """The kind, number and first operations of the anomalies that occurred. One operation may send several unseen records."""
    for kind, ids in judged["anomalies"].items():
        if ids:
            count = judged["verdicts"][0]["unseen"] if kind == "unseen" and judged["verdicts"] else len(ids)
            shown = ", ".join(map(str, ids[:IDS_SHOWN])) + (", ..." if ids[IDS_SHOWN:] else "")
            yield kind, count, counted(len(ids), (N_("see operation {ids}"), N_("see operations {ids}")), ids=shown)


def _report(verdict: str, claim: str, guess: str, findings: Sequence[ReportFinding]) -> Report:
    headline = sentence(Phrase(N_("with {assumptions}, {claim}"), assumptions=guess, claim=claim) if guess else claim)
    assumptions = (capitalised(guess),) if guess else ()
    return Report("history", SEVERITIES[verdict], headline, "", assumptions, worst_first(findings), outcome=verdict)


def _undecided(verdicts: Mapping[str, str]) -> list[str]:
    implied = {weaker for model, verdict in verdicts.items() if verdict == YES for weaker in IMPLIED.get(model, ())}
    return [model for model, verdict in verdicts.items() if verdict == UNKNOWN and model not in implied]


def _claim(history: History, verdicts: Mapping[str, str]) -> Phrase:
    """Names the weakest models that are violated, or the strongest that hold, and counts those that follow from them."""
    verdict, operations = overall(verdicts), history.operations
    succeeded = sum(operation.outcome == "ok" for operation in operations)
    if verdict == UNKNOWN and not succeeded:
        return Phrase(N_("no verdict: no operation succeeded ({count} invoked)"), count=number(len(operations)))
    if not verdicts:
        return Phrase(N_("no verdict: none of the requested models applies to this history"))
    models = _undecided(verdicts) if verdict == UNKNOWN else [model for model in verdicts if verdicts[model] == verdict]
    if verdict == NO:
        named = [model for model in models if not any(weaker in models for weaker in IMPLIED.get(model, ()))]
        template = N_("{count} stronger models")
    else:
        named = [model for model in models if not any(model in IMPLIED.get(other, ()) for other in models)]
        template = N_("{count} models that it implies") if len(named) == 1 else N_("{count} models that they imply")
    others = len(models) - len(named)
    names = [Phrase(NAMES[model]) for model in (named if others > 1 else models)]
    claim = Phrase(CLAIMS[verdict], models=listed([*names, Phrase(template, count=others)] if others > 1 else names))
    forms = (N_("{claim} in {count} successful operation"), N_("{claim} in {count} successful operations"))
    return counted(succeeded, forms, claim=claim) if verdict == YES else claim


def _basis(history: History, evidence: Evidence) -> str:
    operations, outcomes = history.operations, Counter(operation.outcome for operation in history.operations)
    keys = {operation.key for operation in operations if operation.f != "txn"}
    steps = (step for operation in operations if operation.f == "txn" and isinstance(operation.value, list) for step in operation.value)
    keys |= {step[1] if isinstance(step[1], str) else json.dumps(step[1]) for step in steps if isinstance(step, list) and step[1:]}
    return Phrase(
        N_("Checked {operations} from {clients} on {keys}: {ok} succeeded ({reads} with a read), {fail} failed, {info} indeterminate."),
        operations=counted(len(operations), (N_("{count} operation"), N_("{count} operations"))),
        clients=counted(len({operation.client for operation in operations}), (N_("{count} client"), N_("{count} clients"))),
        keys=counted(len(keys - {None}) or len(keys), (N_("{count} key"), N_("{count} keys"))),
        reads=number(evidence.reads),
        **{outcome: number(outcomes[outcome]) for outcome in ("ok", "fail", "info")},
    )


def _models(history: History, judged: Judged) -> Iterator[ReportFinding]:
    """Models that fail for the same reason share a finding, and so do all that hold. An isolation level fails for its anomaly."""
    groups: dict[object, list[ModelRow]] = {}
    for row in judged["verdicts"]:
        reason = row.get("anomaly") if judged["isolation"] else None
        groups.setdefault(YES if row["verdict"] == YES else reason or (row["sentence"], *(row["conflict"] or ())), []).append(row)
    undecided = _undecided({row["model"]: row["verdict"] for row in judged["verdicts"]})
    for cause, rows in groups.items():
        first, models = rows[0], [row["model"] for row in rows]
        anomaly = next((anomaly for anomaly in judged["isolation"] or () if anomaly["name"] == cause), None)
        steps = [operation_step(history.by_id[index]) for index in first["conflict"] or ()]
        caveat = Phrase(N_("This set may not be minimal.")) if steps and not first["smallest"] else ""
        is_implied = first["verdict"] == UNKNOWN and not any(model in undecided for model in models)
        title = capitalised(Phrase(CLAIMS[first["verdict"]], models=listed(Phrase(NAMES[model]) for model in models)))
        detail = "" if cause == YES else joined(first["sentence"], caveat)
        severity = Severity.NOTE if is_implied else SEVERITIES[first["verdict"]]
        finding = ReportFinding(OUTCOMES[first["verdict"]], severity, title, detail, {"models": " ".join(models)}, steps=tuple(steps))
        yield _explained(finding, anomaly) if anomaly else finding


def _anomalies(judged: Judged) -> Iterator[ReportFinding]:
    """Those that no finding about a model explains. They are only notes unless a model is violated."""
    severity = Severity.WARNING if judged["verdict"] == NO else Severity.NOTE
    explained = {row.get("anomaly") for row in judged["verdicts"]}
    for anomaly in judged["isolation"] or ():
        if anomaly["name"] not in explained:
            yield _explained(ReportFinding("anomaly", severity, anomaly["title"], evidence={"count": anomaly["count"]}), anomaly)
    for kind, count, where in anomaly_counts(judged):
        yield ReportFinding(
            kind, severity, capitalised(labelled(Phrase(ANOMALIES[kind]), number(count))), capitalised(where), {"count": count}
        )


def _explained(finding: ReportFinding, anomaly: Anomaly) -> ReportFinding:
    detail = Phrase(N_("{title} ({name}): {sentence}"), title=anomaly["title"], name=anomaly["name"], sentence=anomaly["sentence"])
    return replace(finding, detail=detail, steps=tuple(step["sentence"] for step in anomaly["steps"]))
