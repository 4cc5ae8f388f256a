"""The output of `check-system`: a page for a terminal, and lines for a pipe."""

from collections.abc import Iterator, Sequence

from simulator.conformance import Finding, Report
from simulator.conformance.report import Status, verdict_of
from simulator.scenarios.mistake import counted
from simulator.terminal.page import Page, Styled, Tone
from simulator.terminal.process import command_line
from simulator.terminal.screen import Screen

TONES: dict[Status, Tone] = {"passed": Tone.GOOD, "warning": Tone.WARNING, "failed": Tone.BAD, "skipped": Tone.NOTE}
MAX_NAMED = 3


def verdict(reports: Sequence[Report]) -> str:
    """One sentence for all reports."""
    keys = [report.key for report in reports if report.kind != "file"] or [report.key for report in reports]
    subject = ", ".join(keys) if len(keys) <= MAX_NAMED else f"The check of {counted(len(keys), 'file')}"
    return verdict_of(subject, [finding for report in reports for finding in report.findings])


def plain_lines(reports: Sequence[Report], flags: Sequence[str]) -> Iterator[str]:
    """The verdict, then each report's findings as FILE:LINE: SEVERITY: TEXT and its checks. `flags` are added to suggested commands."""
    yield verdict(reports)
    for report in reports:
        yield from report.lines(tuple(flags))


def conformance_page(screen: Screen, reports: Sequence[Report], flags: Sequence[str]) -> Page:
    """The verdict, the failures, the warnings, and a table of the checks of each report."""
    page = Page(screen)
    findings = [finding for report in reports for finding in report.findings]
    page.verdict(Tone.GOOD if all(report.ok for report in reports) else Tone.BAD, verdict(reports))
    for title, severity in (("Failures", "failure"), ("Warnings", "warning")):
        page.section(title)
        for index, finding in enumerate(finding for finding in findings if finding.severity == severity):
            if index:
                page.space()
            _add_finding(page, finding, flags)
    for report in (report for report in reports if report.kind != "file"):
        page.section(f"Checks of {report.key}")
        page.checks(
            (
                TONES[check.status],
                f"{check.name}: {check.title}",
                Styled(f"skipped: {check.detail}" if check.skipped else check.detail, "dim"),
            )
            for check in report.checks
        )
    return page


def _add_finding(page: Page, finding: Finding, flags: Sequence[str]) -> None:
    page.item(Tone.BAD if finding.severity == "failure" else Tone.WARNING, Styled(finding.message, "bold"))
    if finding.location:
        page.code(Styled(str(finding.location), "cyan"), indent=2)
        page.aside(finding.location.text, indent=4)
    for text in filter(None, (finding.advice, finding.context)):
        page.prose(text, indent=2)
    if finding.command:
        page.code(command_line([*finding.command, *flags]), indent=4)
