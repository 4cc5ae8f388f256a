"""What a report says about its inputs: the log, the calibration, the prediction and the proxy configuration."""

from collections.abc import Iterator

from simulator.reports.units import UNKNOWN, duration, number, quantity, titled
from simulator.scenarios.mistake import counted
from simulator.terminal.fields import Fields
from simulator.terminal.page import Cell, Figure, Page, Styled, Tone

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


def write(page: Page, recording: Fields, advice: Fields) -> None:
    """The sections that apply. advice: the fields of `Advice`."""
    if recording:
        _log(page, recording)
    _calibration(page, recording.part("calibration"), advice)
    _directives(page, advice.part("proxy_config"))
    page.section("Simulated setup")
    for name in ("setup", "hint", "validation.sentence"):
        if text := advice.text(name):
            page.item(Tone.NOTE, text[:1].upper() + text[1:])
    _prediction(page, advice.part("prediction"))
    if advice.part("changes").items("edits") or advice.get("overridden"):
        write_changes(page, advice.part("changes"))


def write_changes(page: Page, changes: Fields, title: str = "Lines to change") -> None:
    """The edits to a proxy's configuration as a diff."""
    page.section(title)
    for line in changes.text("text").splitlines():
        page.code(Styled(line, _DIFF_STYLES.get(line[:1], "")))
    for note in changes.texts("notes"):
        page.item(Tone.NOTE, note)


def _log(page: Page, recording: Fields) -> None:
    page.section("Log")
    page.figures(_log_figures(recording))
    mapping = recording.part("mapping")
    columns = [f"{title} from {mapping.text(name)}" for name, title in _COLUMNS.items() if mapping.get(name) is not None]
    for sentence in (
        recording.text("work"),
        f"Columns: {', '.join(columns)}." if columns else "",
        f"Line format: {mapping.text('pattern')}" if mapping.get("pattern") else "",
    ):
        if sentence:
            page.item(Tone.NOTE, sentence)


def _log_figures(recording: Fields) -> Iterator[Figure]:
    yield Figure("Format", recording.text("format_title") or UNKNOWN)
    yield Figure("Requests", number(recording.number("rows")))
    yield Figure("Rejected rows", number(recording.number("refused")))
    yield Figure("Period", quantity(recording.get("span_s"), "s"))
    if recording.get("tick_s"):
        yield Figure("Timestamp resolution", quantity(recording.get("tick_s"), "s"), f"marks each request's {recording.text('time_is')}")
    yield Figure("Mean latency", quantity(recording.get("mean_duration_s"), "s"))
    yield Figure("Mean service time", quantity(recording.get("mean_demand_s"), "s"))
    if setup := recording.part("setup"):
        for name, title in (("servers", "Servers"), ("workers", "Workers per server"), ("strategy", "Strategy")):
            source = setup.text(f"{name}_from")
            yield Figure(title, quantity(setup.get(name)), _SOURCES.get(source, source))


def _calibration(page: Page, of_log: Fields, advice: Fields) -> None:
    traces = advice.part("traces")
    page.section("Calibration")
    if advice.get("calibration"):
        judged = of_log or traces
        page.item(Tone.NOTE if not judged else Tone.GOOD if judged.get("trusted") else Tone.WARNING, advice.text("calibration"))
    if traces.get("changed"):
        page.item(Tone.WARNING, "The diagram has been changed. These figures describe it as it was imported.")
    if of_log.part("log"):
        page.table(
            ("", *_LATENCIES.values()),
            [(titled(side), *(duration(of_log.number(f"{side}.{name}")) for name in _LATENCIES)) for side in ("log", "replay")],
        )
    page.table(
        ("Endpoint", "Traces", "p50 measured", "p50 simulated", "p99 measured", "p99 simulated"),
        [
            (
                entry.text("name"),
                number(entry.number("requests")),
                *(duration(entry.number(f"{side}.{name}_ms")) for name in ("p50", "p99") for side in ("measured", "simulated")),
            )
            for entry in traces.rows("entries")
        ],
    )


def _prediction(page: Page, prediction: Fields) -> None:
    page.section("Prediction" if prediction.get("trusted") else "Prediction (only an indication)")
    rows = []
    for name, title in (_LATENCIES | {"failed": "Failed"}).items():
        figure, show = prediction.part(name), number if name == "failed" else duration
        if figure.get("value") is not None:
            value, low, high = (show(figure.number(part)) for part in ("value", "low", "high"))
            rows.append((title, Styled(value, "bold"), f"{low} to {high}", show(prediction.number(f"logged.{name}"))))
    page.table(("", "Predicted", "Interval", "In the log"), rows)
    for note in prediction.texts("notes"):
        page.item(Tone.WARNING, note)


def _directives(page: Page, report: Fields) -> None:
    page.section(f"Directives ({', '.join(filter(None, (report.text('product_name'), report.text('upstream'))))})")
    rows: list[tuple[Cell, ...]] = [
        (
            _place(row),
            Styled(row.text("status"), "" if row.text("status") == "used" else "bold"),
            row.text("directive"),
            Styled(row.text("note"), "dim"),
        )
        for row in report.rows("directives")
    ]
    page.table(("Line", "Status", "Directive", "Note"), rows, "><<<")


def _place(row: Fields) -> str:
    lines = row.texts("lines")
    span = "default" if not lines else lines[0] if len(lines) == 1 else f"{lines[0]}..{lines[-1]} ({counted(len(lines), 'line')})"
    return f"{row.text('file')}:{span}" if row.text("file") else span
