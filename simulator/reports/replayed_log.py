"""What a replayed log adds to the verdict on a run, comparison or experiment: its failures, and a baseline that does not reproduce it."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import NotRequired, TypedDict

from pydantic import JsonValue

from simulator.engine.words import N_
from simulator.reports.headline import headline
from simulator.reports.model import Report, ReportFinding, Severity
from simulator.reports.result import Result
from simulator.reports.sentences import capitalised, joined, sentence
from simulator.reports.units import number
from simulator.scenarios.mistake import Phrase, restored

NO_PREDICTION = N_("no prediction: the unchanged replay does not reproduce the log")
_WRONG_LOAD = {
    "sampled": N_("no prediction: the log appears to be sampled"),
    "mixed": N_("no prediction: the log may mix several pools of servers"),
}
_FAILED = N_("{failed} of {rows} logged requests failed")
_LEFT_OUT = N_("The replay does not reproduce these failures, so its totals and its SLO verdict leave them out.")


class LogFacts(TypedDict):
    """The failed and all requests of a replayed log. withheld: the stored sentences on why there is no prediction, if there is none."""

    failed: int
    rows: int
    withheld: list[dict[str, JsonValue] | str]
    wrong_load: NotRequired[str]  # as in a Prediction


def has_no_prediction(results: Sequence[Result]) -> bool:
    """Whether the baseline of a replayed log misses it, so that the simulated figures say nothing about the real system."""
    return any(result.summary.get("prediction", {}).get("withheld") for result in results)


def name_refusal(wrong_load: str | None) -> Phrase:
    """What a headline says if there is no prediction. wrong_load: as in a Prediction."""
    return Phrase(_WRONG_LOAD.get(wrong_load or "", NO_PREDICTION))


def describe_refusal(results: Sequence[Result]) -> Phrase:
    """The same for runs."""
    kinds = (result.summary.get("prediction", {}).get("wrong_load") for result in results)
    return name_refusal(next(filter(None, kinds), None))


def logged_failures(results: Sequence[Result]) -> tuple[int, int] | None:
    """The failed and all requests of the replayed log, if some failed. Of several logs, it is that with the most failures."""
    logs = [result.summary.get("recording") for result in results if result.document.recordings()]
    return max(((failed, log["rows"]) for log in logs if log and (failed := log.get("failed"))), default=None)


def with_log_verdict(report: Report, results: Sequence[Result], claims: Sequence[str]) -> Report:
    """`report`, with a headline and severity that allow for the log. claims: what its headline can say, the fullest first."""
    refusal = next((result.summary["prediction"] for result in results if has_no_prediction([result])), None)
    reasons = [refusal["sentence"], *refusal["notes"]] if refusal else []
    return _qualify(report, claims, logged_failures(results), reasons, refusal.get("wrong_load") if refusal else None)


def with_planned_log(report: Report, log: LogFacts, conditions: Sequence[str], claims: Sequence[str]) -> Report:
    """The same for an experiment, whose plan has the facts of its log. conditions: see `headline`."""
    failures = (log["failed"], log["rows"]) if log["failed"] else None
    reasons = [restored(reason) if isinstance(reason, dict) else reason for reason in log["withheld"]]
    return _qualify(report, claims, failures, reasons, log.get("wrong_load"), conditions)


def with_logged_failures(result: Result, service: str) -> str:
    """The summary's sentence about the service, which counts only the replayed requests, followed by the log's failures."""
    failures = logged_failures([result])
    return joined(service, sentence(_count(*failures))) if failures else service


def _qualify(
    report: Report,
    claims: Sequence[str],
    failures: tuple[int, int] | None,
    reasons: Sequence[str],
    wrong_load: str | None,
    conditions: Sequence[str] = (),
) -> Report:
    """reasons: why there is no prediction; empty if there is one. wrong_load: as in a Prediction."""
    if not (failures or reasons):
        return report
    severity, findings = min(report.severity, Severity.WARNING, key=lambda level: level.rank), list(report.findings)
    if reasons:
        # What the simulation says about capacity, or about the best setup, would be a prediction as well.
        refusal = name_refusal(wrong_load)
        claims, conditions, severity = [refusal], (), Severity.UNDECIDED
        findings = [ReportFinding("no_prediction", severity, capitalised(refusal), joined(*reasons))]
    if failures:
        claims = [Phrase(N_("{first}; {second}"), first=claim, second=_count(*failures)) for claim in claims]
        evidence = dict(zip(("failed", "requests"), failures, strict=True))
        findings.append(ReportFinding("logged_failures", Severity.WARNING, capitalised(_count(*failures)), Phrase(_LEFT_OUT), evidence))
    findings.sort(key=lambda finding: (finding.kind != "no_prediction", finding.severity.rank))
    return replace(report, severity=severity, headline=headline(conditions, claims), findings=tuple(findings))


def _count(failed: int, rows: int) -> Phrase:
    return Phrase(_FAILED, failed=number(failed), rows=number(rows))
