"""What a report says about its inputs: the log, the calibration, the prediction and the proxy configuration."""

from collections.abc import Iterator
from typing import TYPE_CHECKING, cast

from simulator.advice.simulation_advice import Advice
from simulator.reports.result import Calibration as Calibration
from simulator.reports.result import Log as Log
from simulator.reports.result import Prediction as Prediction
from simulator.reports.units import UNKNOWN, duration, number, quantity, titled
from simulator.scenarios.mistake import counted
from simulator.scenarios.trace_calibration import EntryJson
from simulator.terminal.import_rows import status_cell, write_import_report
from simulator.terminal.page import Figure, Page, Styled, Tone

if TYPE_CHECKING:  # only a load balancer's advice loads the importers
    from simulator.importers.proxies.changes import ChangesJson
    from simulator.importers.proxies.report import Report, Row

_LATENCIES = {"p50_ms": "p50", "p90_ms": "p90", "p99_ms": "p99", "mean_ms": "Mean"}
_COLUMNS = {
    "time": "time",
    "duration": "latency",
    "demand": "service time",
    "upstream": "upstream time",
    "status": "status",
    "path": "path",
    "server": "server",
    "client": "client",
}
_SOURCES = {"log": "inferred from the log", "given": "as given", "guessed": "guessed"}
_DIFF_STYLES = {"+": "green", "-": "red", "#": "dim"}


def write_advice(page: Page, log: Log | None, advice: Advice, overridden: bool) -> None:
    """The sections that apply. overridden: whether the command line changed an option."""
    if log:
        _log(page, log)
    _calibration(page, log["calibration"] if log else None, advice)
    if advice.proxy_config:
        _directives(page, cast("Report[str]", advice.proxy_config))
    page.section("Simulated setup")
    for text in filter(None, (advice.setup, advice.hint, str(advice.validation["sentence"]) if advice.validation else "")):
        page.item(Tone.NOTE, text[:1].upper() + text[1:])
    if advice.prediction:
        _prediction(page, cast(Prediction, advice.prediction))
    if advice.changes and (advice.changes["edits"] or overridden):
        write_changes(page, cast("ChangesJson[str]", advice.changes))


def write_changes(page: Page, changes: "ChangesJson[str]", title: str = "Lines to change") -> None:
    """The edits to a proxy's configuration as a diff."""
    page.section(title)
    for line in changes["text"].splitlines():
        page.code(Styled(line, _DIFF_STYLES.get(line[:1], "")))
    page.items(Tone.NOTE, changes["notes"])


def _log(page: Page, log: Log) -> None:
    page.section("Log")
    page.figures(_log_figures(log))
    mapping = log["mapping"] or {}
    columns = ", ".join(f"{title} from {mapping[name]}" for name, title in _COLUMNS.items() if mapping.get(name) is not None)
    pattern = f"Line format: {mapping['pattern']}" if mapping.get("pattern") else ""
    page.items(Tone.NOTE, filter(None, (log["work"], columns and f"Columns: {columns}.", pattern)))
    if rows := log.get("import_report"):
        write_import_report(page, rows)


def _log_figures(log: Log) -> Iterator[Figure]:
    yield Figure("Format", log["format_title"] or UNKNOWN)
    yield Figure("Requests", number(log["rows"]))
    yield Figure("Rejected rows", number(log["refused"]))
    if failed := log.get("failed"):
        yield Figure("Failed requests", number(failed))
    yield Figure("Period", quantity(log["span_s"], "s"))
    if log["tick_s"]:
        yield Figure("Timestamp resolution", quantity(log["tick_s"], "s"), f"marks each request's {log['time_is']}")
    yield Figure("Mean latency", quantity(log["mean_duration_s"], "s"))
    yield Figure("Mean service time", quantity(log["mean_demand_s"], "s"))
    if setup := log["setup"]:
        for name, title in (("servers", "Servers"), ("workers", "Workers per server"), ("strategy", "Strategy")):
            source = str(setup[f"{name}_from"])
            yield Figure(title, quantity(setup[name]), _SOURCES.get(source, source))


def _calibration(page: Page, of_log: Calibration | None, advice: Advice) -> None:
    page.section("Calibration")
    if advice.calibration:
        judged = of_log or advice.traces
        page.item(Tone.NOTE if not judged else Tone.GOOD if judged["trusted"] else Tone.WARNING, advice.calibration)
    if of_log:
        rows = [(titled(side), *(duration(of_log[side][name]) for name in _LATENCIES)) for side in ("log", "replay")]
        page.table(("", *_LATENCIES.values()), rows)
    if advice.traces:
        if advice.traces["changed"]:
            page.item(Tone.WARNING, "The diagram has been changed. These figures describe it as it was imported.")
        head = ("Endpoint", "Traces", "p50 measured", "p50 simulated", "p99 measured", "p99 simulated")
        page.table(head, map(_endpoint, advice.traces["entries"]))


def _endpoint(entry: EntryJson) -> tuple[str, ...]:
    latencies = (duration(side[name]) for name in ("p50_ms", "p99_ms") for side in (entry["measured"], entry["simulated"]))
    return entry["name"], number(entry["requests"]), *latencies


def _prediction(page: Page, prediction: Prediction) -> None:
    if prediction["withheld"]:
        page.items(Tone.WARNING, (prediction["sentence"], *prediction["notes"]), "No prediction")
        return
    page.section("Prediction" if prediction["trusted"] else "Prediction (only an indication)")
    rows = []
    for name in ("p50_ms", "p99_ms", "mean_ms", "failed"):
        if figure := prediction[name]:
            show = number if name == "failed" else duration
            value, low, high = (show(figure[part]) for part in ("value", "low", "high"))
            logged = show((prediction["logged"] or {}).get(name))
            rows.append((_LATENCIES.get(name, "Failed"), Styled(value, "bold"), f"{low} to {high}", logged))
    page.table(("", "Predicted", "Interval", "Logged successes"), rows)
    page.items(Tone.WARNING, prediction["notes"])


def _directives(page: Page, report: "Report[str]") -> None:
    from simulator.importers.proxies.report import important_first

    page.section(f"Directives ({', '.join(filter(None, (report['product_name'], report['upstream'])))})")
    rows = [
        (_place(row), status_cell(row["status"], row["important"]), row["directive"], Styled(row["note"], "dim"))
        for row in important_first(report)
    ]
    page.table(("Line", "Status", "Directive", "Note"), rows, "><<<")


def _place(row: "Row[str]") -> str:
    lines = row["lines"]
    span = "default" if not lines else str(lines[0]) if len(lines) == 1 else f"{lines[0]}..{lines[-1]} ({counted(len(lines), 'line')})"
    return f"{row['file']}:{span}" if row["file"] else span
