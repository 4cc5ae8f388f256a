"""Writes the answer to a question on a terminal, or the questions that a diagram offers."""

from collections.abc import Callable, Sequence

from simulator.python_api.question_results import Answer
from simulator.studies.question.offered import Offer
from simulator.systems.architecture.options.limit_origins import LimitOrigin
from simulator.systems.architecture.options.unknown_limits import NAMES
from simulator.terminal.import_report import describe_limit
from simulator.terminal.page import Page, Styled, Tone
from simulator.terminal.report_page import TONES, write_table


def write_answer(page: Page, answer: Answer) -> None:
    """The verdict with its assumptions and calibration, then the findings, warnings and tables."""
    report = answer.full_report
    page.verdict(TONES[report.severity], report.headline, report.conditions, report.basis)
    if answer.calibration:
        page.item(Tone.NOTE if answer.calibration["trusted"] else Tone.WARNING, answer.calibration_text)
        if known := [limit for limit in answer.calibration["limits"] if limit["origin"] == "given"]:
            page.item(Tone.NOTE, f"Limits per instance: {'; '.join(map(_format_limit, known))}.")
    page.section("Findings")
    for finding in report.findings:
        page.item(TONES[finding.severity], finding.title)
    if answer.recommendation:
        page.item(Tone.NOTE, f"Recommended: {answer.recommendation}")
    page.items(Tone.WARNING, report.warnings, "Warnings")
    for table in report.tables:
        write_table(page, table)


def _format_limit(limit: LimitOrigin) -> str:
    name = NAMES[limit["option"]].format(name=limit["name"], target=limit["target"])
    return f"{name} ({describe_limit(limit)})"


def write_offers(page: Page, title: str, offers: Sequence[Offer], format_command: Callable[..., str]) -> None:
    """Each question with its parameters and an example. format_command: the command line that asks the question in its arguments."""
    page.prose(Styled(f"Questions about {title}", "bold"))
    for offer in offers:
        page.section(f"{offer.question}: {offer.title}")
        page.prose(f"Finds {offer.answer}.")
        if offer.components:
            label = "COMPONENT" if offer.needs_component else "COMPONENT to disturb (optional)"
            page.aside(f"{label}: {', '.join(offer.components)}")
        if offer.mitigations:
            page.aside(f"--mitigation (optional): {', '.join(offer.mitigations)}")
        page.code(format_command(offer.question, *offer.components[:1] * offer.needs_component), indent=2)
    page.section()
    page.prose('Every question takes an SLO, as in --objective "p99 <= 300 ms", and changes to the diagram with --set.')
