"""The report of `compare`: one column for each lane."""

from collections.abc import Mapping

from simulator.python_api.comparisons import Comparison
from simulator.reports.sentences import by_lanes
from simulator.reports.units import UNKNOWN, duration, quantity
from simulator.terminal.advice_report import write_changes
from simulator.terminal.fields import Fields
from simulator.terminal.page import Page, Tone
from simulator.terminal.report_page import described, write_report


def write_comparison(page: Page, comparison: Comparison) -> None:
    """The report, then each lane's prediction and changes to the proxy configuration."""
    runs, summaries = list(comparison.runs.values()), {label: Fields(run.summary) for label, run in comparison.runs.items()}
    write_report(page, comparison.report, [*described(*(run.scenario.document for run in runs)), f"seed {runs[0].seed}"])
    _predictions(page, summaries)
    for label, summary in summaries.items():
        if summary.items("changes.edits"):
            write_changes(page, summary.part("changes"), f"Lines to change for {label}")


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
    for note in by_lanes([(label, lane.texts("notes")) for label, lane in predictions.items()]):
        page.item(Tone.WARNING, note)


def _interval(figure: Fields) -> tuple[str, str]:
    if figure.get("value") is None:
        return UNKNOWN, ""
    return duration(figure.number("value")), f"{duration(figure.number('low'))} to {duration(figure.number('high'))}"
