"""Checks every sentence of a report against the trace.

Most checkers were written from the sentence alone. Some were written or adjusted with the reporting code in view, and so may share
its errors.
"""

import re
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager

from simulator.reports.model import Report, ReportFinding, Severity
from tests.reports import (  # noqa: F401
    claims_assumptions,
    claims_balancer,
    claims_batch,
    claims_consensus,
    claims_members,
    claims_pools,
    claims_purposes,
    claims_services,
    claims_storage,
    claims_verdicts,
)
from tests.reports.claims_lanes import Lanes, about_same_lanes, check_clauses, lane_claim, numbered
from tests.reports.claims_limits import check_warning
from tests.reports.claims_omissions import important_facts
from tests.reports.claims_text import FalseClaimError, require, sentences
from tests.reports.claims_totals import check_totals
from tests.reports.claims_trace import Reading, Trace

lane_claim("{TEXT}")(about_same_lanes)
BAD_GRAMMAR = re.compile(
    r"(?<![\d.,-])\b1 (?:(?:request|operation|write|transaction|task|round|job|message|record|link|node|invariant|read)s|other faults)\b"
    r"|\bthere were 1 |\bthere was (?!1 |one )\d|[{}]|\bnan\b|\.\.",
    re.IGNORECASE,
)


def false_claims(report: Report, traces: Sequence[Trace]) -> list[str]:
    """Each sentence that is false or that no checker recognises, and each omission, with what the trace shows. One trace for each lane."""
    audit = Audit(report, list(traces))
    audit.headline()
    for finding in report.findings:
        audit.finding(finding)
    audit.structure()
    for number, trace in enumerate(traces):
        audit.lane(number, trace)
    return list(dict.fromkeys(audit.errors))


class Audit:
    """Collects the errors of one report."""

    def __init__(self, report: Report, traces: list[Trace]) -> None:
        self.report, self.traces, self.errors = report, traces, []

    @contextmanager
    def checking(self, text: str) -> Iterator[None]:
        """Record a false claim about `text`, and go on."""
        try:
            yield
            require(not BAD_GRAMMAR.search(text), "that is ungrammatical")
        except FalseClaimError as error:
            self.errors.append(f"{text} ⇒ {error}")

    def reader(self) -> Callable[[str], object]:
        """A function that checks consecutive sentences."""
        if self.report.kind == "run":
            reading = Reading(self.traces[0])
            return lambda sentence: check_clauses(reading, sentence)
        lanes = Lanes(self.traces, (self.report.late_ms or 0) * 1e6)
        return lambda sentence: lane_claim.check(lanes, numbered(sentence, self.report.lanes))

    def headline(self) -> None:
        """The headline with its assumptions, and the basis."""
        report = self.report
        with self.checking(f"headline: {report.headline}"):
            require(len(re.findall(r"\S*\w\S*", report.headline)) <= 20, "it has more than 20 words")
            verdict = claims_assumptions.without_mark(report.headline.removesuffix("."), report.assumptions)
            shown = f"{report.headline} {report.conditions}".lower()
            require(all(text.lower() in shown for text in report.assumptions), "an assumption is neither in it nor below it")
            for part in re.split(r"; (?!otherwise)(?![^“]*”)", verdict):
                self.reader()(part)
            if report.kind == "run":
                worst = [finding for finding in report.findings if finding.severity == report.findings[0].severity]
                require(any(_gist(finding.title) in _gist(verdict) for finding in worst), f"the worst finding is “{worst[0].title}”")
        for sentence in sentences(report.basis):
            with self.checking(f"basis: {sentence}"):
                self.reader()(sentence)

    def finding(self, finding: ReportFinding) -> None:
        """Its title and then its detail, up to the first false sentence."""
        check, end_ns = self.reader(), self.traces[0].end_ns
        with self.checking(f"{finding.kind}: {finding.title}. {finding.detail}"):
            for sentence in [finding.title, *sentences(self._without_counterexample(finding))]:
                try:
                    check(sentence)
                except FalseClaimError as error:
                    raise FalseClaimError(f"[{sentence}] {error}") from None
            times = [at_ns for at_ns in (finding.from_ns, finding.at_ns, finding.until_ns) if at_ns is not None]
            require(all(0 <= at_ns <= end_ns for at_ns in times), f"its times {times} are not all in the run")

    def structure(self) -> None:
        """The worst comes first, and sets the report's severity."""
        with self.checking("order of findings"):
            ranks = [finding.severity.rank for finding in self.report.findings]
            require(ranks and ranks == sorted(ranks), f"the severities are {[str(finding.severity) for finding in self.report.findings]}")
            worst = self.report.findings[0].severity
            is_worst = self.report.severity == worst if self.report.kind == "run" else self.report.severity.is_problem == worst.is_problem
            require(is_worst, f"the report's severity is {self.report.severity}")

    def lane(self, number: int, trace: Trace) -> None:
        """The assumptions, the totals and the omissions of one run."""
        report, lane = self.report, f" of {self.report.lanes[number]}" if self.report.kind != "run" else ""
        for text in report.assumptions:
            with self.checking(f"assumption: {text}"):
                claims_assumptions.check_assumption(trace, text)
        with self.checking(f"totals{lane}"):
            check_totals(trace, report.table("totals"), report.table("totals").rows[number])
        if not lane:
            for text in report.warnings:
                with self.checking(f"warning: {text}"):
                    check_warning(trace, text)
            with self.checking("assumptions"):
                claims_assumptions.check_complete(trace, report.assumptions)
            with self.checking("no evidence, no verdict"):
                has_evidence = trace.requests.ok or (trace.system == "edge" and trace.metrics["arrived"]["value"])
                has_evidence = has_evidence or any(trace.metrics.get(key, {}).get("value") for key in ("values", "committed"))
                require(has_evidence or report.severity != Severity.OK, f"nothing succeeded, and the verdict is “{report.headline}”")
        about = [finding for finding in report.findings if finding.severity.is_problem and (not lane or number in finding.lanes)]
        told = " ".join(f"{finding.title} {finding.detail}" for finding in about)
        for fact, pattern in important_facts(trace):
            with self.checking(f"omission{lane}"):
                require(re.search(pattern, told, re.IGNORECASE), f"{fact}; the findings are {[str(finding.title) for finding in about]}")

    def _without_counterexample(self, finding: ReportFinding) -> str:
        """The detail of a violation quotes the trace's row."""
        if finding.severity != Severity.VIOLATION:
            return finding.detail
        quotes = [row["template"].format(**row["values"]) for trace in self.traces for row in trace.rows("breaches")]
        quote = next((quote for quote in quotes if finding.detail.endswith(quote)), None)
        require(quote, f"the trace says {quotes}")
        return finding.detail.removesuffix(quote)


def _gist(text: str) -> str:
    """A headline words a violation, or its absence, slightly differently, and may omit the invariant's text or the failures' times."""
    text = re.sub(
        r" and lasted until [\d.]+ \w+|, down from [\d,]*\d|(?:(?<= failed)|(?<= timed out)), (?:all between|between|at) [^;]*", "", text
    )
    return re.sub(r": “.*|\ban (?=invariant)|(?<=invariant )was | in [\d.]+ \w+(?=,|$)", "", text.lower())
