"""The report of `compare`: one column for each lane."""

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from simulator.engine.measure import compared
from simulator.python_api.comparisons import Comparison
from simulator.terminal.advice_report import write_changes
from simulator.terminal.fields import Fields
from simulator.terminal.page import Cell, Page, Styled, Tone
from simulator.terminal.run_report import write_context
from simulator.terminal.run_verdict import Finding, findings
from simulator.terminal.units import UNKNOWN, duration, quantity


class Row(NamedTuple):
    """A metric and its value in each lane. better: 1 if higher is better, -1 if lower is, 0 if neither."""

    key: str
    title: str
    unit: str
    better: int
    values: list[float | None]


def write_comparison(page: Page, comparison: Comparison) -> Finding:
    """Write everything about a comparison and return its verdict."""
    runs = list(comparison.runs.values())
    summaries = {label: Fields(run.summary) for label, run in comparison.runs.items()}
    lanes = {label: _lane(findings(run.scenario.document, summaries[label])) for label, run in comparison.runs.items()}
    tones = {lane.tone for lane in lanes.values()}
    verdict = Finding(tones.pop() if len(tones) == 1 else Tone.WARNING, comparison.verdict)
    page.verdict(verdict.tone, verdict.sentence)
    write_context(page, runs[0].scenario.document, f"seed {runs[0].seed}", like=[run.scenario.document for run in runs])
    page.section("Warnings")
    for warning in comparison.warnings:
        page.item(Tone.WARNING, warning)
    page.section("Lanes")
    for label, lane in lanes.items():
        page.item(lane.tone, f"{label}: {lane.sentence}")
    _metrics(page, comparison, list(summaries.values()))
    _predictions(page, summaries)
    for label, summary in summaries.items():
        if summary.items("changes.edits"):
            write_changes(page, summary.part("changes"), f"Lines to change for {label}")
    return verdict


def _lane(found: Sequence[Finding]) -> Finding:
    """A lane's verdict and its worst further finding."""
    more = [finding for finding in found[1:] if finding.tone in (Tone.BAD, Tone.WARNING) and not finding.detail][:1]
    tone = Tone.WARNING if more and found[0].tone is not Tone.BAD else found[0].tone
    return Finding(tone, " ".join(finding.sentence for finding in (found[0], *more)))


def _metrics(page: Page, comparison: Comparison, summaries: Sequence[Fields]) -> None:
    is_sound = [not (summary.items("breaches") or summary.get("served") is False) for summary in summaries]
    rows = [[row.title, *_cells(row, summaries, is_sound, page.screen.is_terminal)] for row in _rows(comparison, summaries)]
    page.section("Metrics")
    page.table(("Metric", *comparison.runs), rows)
    if any(isinstance(cell, Styled) and cell.text.startswith("* ") for row in rows for cell in row):
        page.prose(Styled("* The best value in this run. One seed cannot show whether a difference is significant.", "dim"))


def _rows(comparison: Comparison, summaries: Sequence[Fields]) -> Iterator[Row]:
    if any(summary.part("objective") for summary in summaries):
        yield Row("objective.met", "SLO met", "yes", 1, [summary.number("objective.met") for summary in summaries])
    rows: dict[str, Row] = {}
    measures = next(iter(comparison.runs.values())).scenario.document.facts.measures
    for lane, summary in enumerate(summaries):
        for metric in compared(measures, summary.raw, None):
            blank = Row(metric["key"], metric["title"], metric["unit"], metric["better"], [None] * len(summaries))
            rows.setdefault(metric["key"], blank).values[lane] = metric["before"]
    order = {measure.at: index for index, measure in enumerate(measures)}
    titles = [row.title for row in rows.values()]
    for row in sorted(rows.values(), key=lambda row: order.get(row.key, len(order))):
        yield row._replace(title=f"{row.title} ({row.key.removeprefix('metrics.')})") if titles.count(row.title) > 1 else row


def _cells(row: Row, summaries: Sequence[Fields], is_sound: Sequence[bool], marked: bool) -> list[Cell]:
    """Fast responses of a lane that fails are no better, so only the others can have the best latency."""
    is_latency = row.key.startswith("latency_ms.")
    shown = [
        "unstable" if is_latency and summary.get("stable") is False else quantity(value, row.unit)
        for value, summary in zip(row.values, summaries, strict=True)
    ]
    rivals = [
        (row.better * value, text) for value, text, sound in zip(row.values, shown, is_sound, strict=True) if value is not None and sound
    ]
    is_ranked = marked and row.better and row.unit != "yes" and len({text for _value, text in rivals}) > 1
    best = max(rivals)[1] if is_ranked else None
    bad = ("unstable", "no" if row.better > 0 else None)
    return [
        Styled(f"* {text}", "bold green") if text == best and sound else Styled(text, "red" if text in bad else "")
        for text, sound in zip(shown, is_sound, strict=True)
    ]


def _predictions(page: Page, summaries: Mapping[str, Fields]) -> None:
    predictions = {label: summary.part("prediction") for label, summary in summaries.items() if summary.part("prediction")}
    page.section("Prediction for the logged traffic")
    rows = [
        (label, *(cell for name in ("p50_ms", "p99_ms") for cell in _interval(lane.part(name))), quantity(lane.get("trusted")))
        for label, lane in predictions.items()
    ]
    if logged := next((lane.part("logged") for lane in predictions.values()), None):
        rows.append(("In the log", duration(logged.number("p50_ms")), "", duration(logged.number("p99_ms")), "", ""))
    page.table(("Lane", "p50", "Interval", "p99", "Interval", "Trusted"), rows)
    for note in dict.fromkeys(note for lane in predictions.values() for note in lane.texts("notes")):
        labels = [label for label, lane in predictions.items() if note in lane.texts("notes")]
        page.item(Tone.WARNING, note if len(labels) == len(predictions) else f"{', '.join(labels)}: {note}")


def _interval(figure: Fields) -> tuple[str, str]:
    if figure.get("value") is None:
        return UNKNOWN, ""
    return duration(figure.number("value")), f"{duration(figure.number('low'))} to {duration(figure.number('high'))}"
