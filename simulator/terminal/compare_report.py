"""The report of `compare`: one column for each lane."""

from collections.abc import Mapping

from simulator.python_api.comparisons import Comparison
from simulator.reports.result import Prediction
from simulator.reports.sentences import by_lanes
from simulator.reports.units import UNKNOWN, duration, quantity
from simulator.scenarios.summary import Latencies
from simulator.terminal.advice_report import write_changes
from simulator.terminal.page import Page, Tone
from simulator.terminal.report_page import described, write_report


def write_comparison(page: Page, comparison: Comparison) -> None:
    """The report, then each lane's prediction and changes to the proxy configuration."""
    runs = comparison.runs
    write_report(
        page, comparison.report, [*described(*(run.scenario.document for run in runs.values())), f"seed {next(iter(runs.values())).seed}"]
    )
    summaries = {label: run.result.summary for label, run in runs.items()}
    _predictions(page, {label: summary["prediction"] for label, summary in summaries.items() if summary.get("prediction")})
    for label, summary in summaries.items():
        changes = summary.get("changes")
        if changes and changes["edits"]:
            write_changes(page, changes, f"Lines to change for {label}")


def _predictions(page: Page, predictions: Mapping[str, Prediction]) -> None:
    page.section("Prediction for the logged traffic")
    rows = [
        (label, *_interval(lane["p50_ms"]), *_interval(lane["p99_ms"]), quantity(lane["trusted"]))
        for label, lane in predictions.items()
        if not lane["withheld"]
    ]
    if rows and (logged := next((lane["logged"] for lane in predictions.values()), None)):
        rows.append(("Logged successes", duration(logged["p50_ms"]), "", duration(logged["p99_ms"]), "", ""))
    page.table(("Lane", "p50", "Interval", "p99", "Interval", "Trusted"), rows)
    notes = by_lanes([(label, [lane["sentence"]] * lane["withheld"] + lane["notes"]) for label, lane in predictions.items()])
    page.items(Tone.WARNING, notes)


def _interval(figure: Latencies | None) -> tuple[str, str]:
    return (duration(figure["value"]), f"{duration(figure['low'])} to {duration(figure['high'])}") if figure else (UNKNOWN, "")
