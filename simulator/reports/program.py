"""The report of a test of a user's program."""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import cast

from simulator.engine.words import N_
from simulator.judges.consistency.verdict import NO, UNKNOWN, YES
from simulator.maelstrom.problems import STDERR
from simulator.maelstrom.result_types import CheckRow, Output
from simulator.maelstrom.results import OUTCOMES, PROGRESS, PROTOCOL, WORKLOAD
from simulator.maelstrom.workloads.counterexamples import Sentence, nested_sentence
from simulator.reports import assumptions
from simulator.reports.columns import FAILED, SUCCEEDED, UNKNOWN_OUTCOME, cell, column, value_at
from simulator.reports.history import SEVERITIES
from simulator.reports.model import Report, ReportFinding, Row, Severity, Table, worst_first
from simulator.reports.program_faults import active_faults, exercised_faults
from simulator.reports.result import Result
from simulator.reports.sentences import counted, joined
from simulator.reports.units import number
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Phrase, restored

HEADLINES = {YES: N_("Valid: {claim}."), NO: N_("Invalid: {claim}."), UNKNOWN: N_("No verdict: {claim}.")}
TITLES = {YES: N_("Passed: {title}"), NO: N_("Failed: {title}"), UNKNOWN: N_("Undecided: {title}")}
OPERATIONS = (N_("{count} operation"), N_("{count} operations"))
HIDDEN_RACES = N_("WebAssembly runs on one thread, so data races stay hidden: also test a native build (go build -race) in real time.")
WRONG_REPLIES = N_("{claim}, but some replies are suspicious")
FIGURES = (
    column("operations.ok_fraction", N_("Availability"), "share", 1),
    column("net.servers.msg_count", N_("Messages between nodes and services")),
    column("net.servers.msgs_per_op", N_("Messages per operation"), "", -1),
    column("net.clients.msg_count", N_("Messages with clients")),
    column("host_lag_ms.mean", N_("Mean lag of the host"), "ms"),
    column("host_lag_ms.p99", N_("p99 lag of the host"), "ms"),
    column("host_lag_ms.max", N_("Maximum lag of the host"), "ms"),
)
STABLE_LATENCIES = {"0": N_("Minimum"), "0.5": N_("Median"), "0.95": "p95", "0.99": "p99", "1": N_("Maximum")}

Check = CheckRow


def checks_of(summary: Mapping[str, object] | None) -> list[Check]:
    """The checks in a run's summary. There are none if the run ended before the test did."""
    output = _output(summary)
    return output["checks"] if output else []


def deciding_check(summary: Mapping[str, object] | None) -> Check | None:
    """The first check that failed, or else the first that is undecided."""
    return next((check for verdict in (NO, UNKNOWN) for check in checks_of(summary) if check["verdict"] == verdict), None)


def verdict_of(summary: Mapping[str, object] | None) -> str:
    """ "yes", "no" or "unknown". A deterministic test that was not repeatable cannot pass, and neither can an unfinished one."""
    output = _output(summary)
    return UNKNOWN if not output or (output["repeatable"] is False and output["valid"] == YES) else output["valid"]


def warnings_of(summary: Mapping[str, object]) -> list[Phrase]:
    """The warnings of a test, without those that a check already quotes."""
    output, quoted = _output(summary), [restored(dict(check)) for check in checks_of(summary)]
    texts = [restored(dict(warning)) for warning in output["warnings"]] if output else []
    return [text for text in texts if not any(text in other for other in quoted)]


def program_report(result: Result) -> Report:
    """The verdict on a test. It does not use the timeline, which the command that ran the test does not have."""
    summary, output, verdict = result.raw, _output(result.raw), verdict_of(result.raw)
    faults, general = assumptions.faults_of(replace(result, timeline=None)), list_random_faults(result.document, output)
    return Report(
        "program",
        SEVERITIES[verdict],
        Phrase(HEADLINES[verdict], claim=claim_of(summary)),
        joined(_decisive_fact(summary), _basis(output)) if output else "",
        tuple(assumptions.all_assumptions(general, faults)),
        worst_first([*_findings(output), *_active_faults(result)]) if output else (),
        tuple(table for table in _tables(output) if table.rows) if output and output["checks"][0]["group"] != PROTOCOL else (),
        (*warnings_of(summary), *result.warnings),
        verdict,
        marks=assumptions.marks(faults),
    )


def _output(summary: Mapping[str, object] | None) -> Output | None:
    return cast(Output | None, summary.get("output") if summary else None)


def list_random_faults(document: ScenarioDocument, output: Output | None = None) -> list[str]:
    """The requested kinds, without those that never occurred according to `output`."""
    kinds = document.config["nemesis"]["faults"]
    if output and "exercised" in output:
        kinds = [kind for kind in kinds if kind in output["exercised"]["faults"]]
    return [Phrase(N_("random faults ({kinds})"), kinds=", ".join(kinds))] if kinds else []


def claim_of(summary: Mapping[str, object]) -> Phrase:
    """The clause of the headline."""
    output, check = _output(summary), deciding_check(summary)
    if not output:
        return Phrase(N_("the recording ends before the test does"))
    if check and check["group"] == PROTOCOL:
        return Phrase(N_("the test ended early"))
    if check:
        template = N_("the check “{title}” failed") if check["verdict"] == NO else N_("the check “{title}” is undecided")
        return Phrase(template, title=Phrase(check["title"]))
    if verdict_of(summary) == UNKNOWN:
        return Phrase(N_("every check passed, but the run is not repeatable"))
    operations, succeeded = output["operations"], sum(counts["ok"] for counts in output["operations"]["by_f"].values())
    claim = Phrase(N_("every check passed on {operations}"), operations=counted(operations["count"], OPERATIONS))
    is_thin = 2 * succeeded < operations["count"]
    claim = Phrase(N_("{claim}, of which only {count} succeeded"), claim=claim, count=number(succeeded)) if is_thin else claim
    return Phrase(WRONG_REPLIES, claim=claim) if any(warning.get("conflict") for warning in output["warnings"]) else claim


def _basis(output: Output) -> str:
    operations = output["operations"]
    counts = {outcome: number(sum(counts[outcome] for counts in operations["by_f"].values())) for outcome in OUTCOMES}
    template = N_("Clients invoked {operations}: {ok} succeeded, {fail} failed, {info} indeterminate.")
    repeated = Phrase(N_("A second run with the same seed gave the same output.")) if output["repeatable"] else ""
    invoked = Phrase(template, operations=counted(operations["count"], OPERATIONS), **counts) if operations["count"] else ""
    races = Phrase(HIDDEN_RACES) if "module" in output and invoked else ""
    return joined(invoked, exercised_faults(output["exercised"]) if "exercised" in output else "", repeated, races)


def _decisive_fact(summary: Mapping[str, object]) -> str:
    """The sentence of a workload's failed check, without the operations and remarks that its finding adds."""
    check = deciding_check(summary)
    if not check or check["group"] != WORKLOAD or check["verdict"] != NO:
        return ""
    sentence: Sentence = check
    while sentence["template"].startswith("{sentence}"):
        sentence = nested_sentence(sentence["values"])
    return restored(dict(sentence))


def _active_faults(result: Result) -> Iterator[ReportFinding]:
    output, check = _output(result.raw), deciding_check(result.raw)
    if output and output.get("faults") and check and check["verdict"] == NO and "spans_ns" in check and check["group"] != PROGRESS:
        yield active_faults(result.document, output["faults"], check["spans_ns"], check["group"] == PROTOCOL)


def _findings(output: Output) -> Iterator[ReportFinding]:
    for check in output["checks"]:
        title = Phrase(TITLES[check["verdict"]], title=Phrase(check["title"]))
        stderr = tuple(str(check["values"].get(STDERR, "")).splitlines())
        detail = joined(restored(dict(check)), Phrase(N_("Its last lines on standard error:")) if stderr else "")
        yield ReportFinding("check", SEVERITIES[check["verdict"]], title, detail, {"check": check["model"]}, steps=stderr)
    if output["repeatable"] is False:
        detail = Phrase(N_("A second run with the same seed gave different output."))
        yield ReportFinding("not_repeatable", Severity.UNDECIDED, Phrase(N_("The run is not repeatable")), detail)


def _tables(output: Output) -> Iterator[Table]:
    columns = (SUCCEEDED, FAILED, UNKNOWN_OUTCOME)
    rows = (Row(f, tuple(map(cell, columns, map(counts.get, OUTCOMES)))) for f, counts in output["operations"]["by_f"].items())
    yield Table("operations", Phrase(N_("Operations")), columns, tuple(rows))
    known = tuple(figure for figure in FIGURES if value_at(output, figure.key) is not None)
    totals = Row("", tuple(cell(figure, value_at(output, figure.key)) for figure in known))
    yield Table("totals", Phrase(N_("Totals")), known, (totals,), transposed=True)
    if latencies := output.get("stable_latency_ms"):
        quantiles = tuple(column(quantile, STABLE_LATENCIES[quantile], "ms", -1) for quantile in latencies)
        row = Row("", tuple(map(cell, quantiles, latencies.values())))
        yield Table("stable_latency", Phrase(N_("Stable latency")), quantiles, (row,), transposed=True)
