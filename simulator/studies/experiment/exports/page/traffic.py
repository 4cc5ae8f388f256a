"""The report section about a replayed log: how it was imported, its service times, and how well the replay matches it."""

from collections.abc import Collection
from typing import Literal, TypedDict

from simulator.rendering.markup import SafeString, format_html, format_html_join, mark_safe
from simulator.reports.language import gettext as _
from simulator.studies.experiment.exports.page.plots import plot

FIGURES: tuple[Literal["mean_ms", "p50_ms", "p90_ms", "p99_ms"], ...] = ("mean_ms", "p50_ms", "p90_ms", "p99_ms")


class LatencyCurve(TypedDict):
    """A latency distribution. `ms` has the latency at each of the calibration's `shares`."""

    ms: list[float]
    mean_ms: float
    p50_ms: float
    p90_ms: float
    p99_ms: float


class Calibration(TypedDict):
    """The latencies of a log and of its replay, with a sentence that compares them."""

    sentence: str
    shares: list[float]
    log: LatencyCurve
    replay: LatencyCurve


class ImportDetails(TypedDict):
    """The fields of a recording's provenance that the report shows, with translated texts."""

    format: str | None
    format_title: str | None
    rows: int
    refused: int
    span_s: float
    time_is: str
    mean_duration_s: float | None
    mean_demand_s: float | None
    work: str | None
    warnings: list[str]
    calibration: Calibration | None


def traffic(details: ImportDetails | None, shown: Collection[str] = ()) -> SafeString:
    """The section as HTML, without the sentences that are already `shown`. Empty if no log was replayed."""
    if not details:
        return mark_safe("")
    rows = format_html_join("", '<tr><td>{}</td><td class="text">{}</td></tr>', [row for row in _rows(details) if row[1]])
    notes = dict.fromkeys([*([details["work"]] if details["work"] else []), *details["warnings"]])
    return format_html(
        "<h2>{}</h2><table>{}</table><ul>{}</ul>{}",
        _("Log import details"),
        rows,
        format_html_join("", "<li>{}</li>", ((note,) for note in notes if note not in shown)),
        _calibration(details["calibration"], shown),
    )


def _rows(details: ImportDetails) -> list[tuple[str, str | None]]:
    end = _("the end of a request (its duration was subtracted)")
    return [
        (_("Format"), details["format_title"]),
        (_("Requests"), f"{details['rows']:,}"),
        (_("Rejected rows"), f"{details['refused']:,}" if details["refused"] else None),
        (_("Log duration"), f"{details['span_s']:,.6g} s"),
        (_("Log timestamps mark"), details["format"] and (end if details["time_is"] == "end" else _("the start of a request"))),
        (_("Mean logged duration"), _ms(details["mean_duration_s"])),
        (_("Mean replayed service time"), _ms(details["mean_demand_s"])),
    ]


def _ms(seconds: float | None) -> str | None:
    return None if seconds is None else f"{seconds * 1000:,.4g} ms"


def _calibration(calibration: Calibration | None, shown: Collection[str]) -> SafeString:
    """The latency distributions of the log and its replay, which should coincide, with their percentiles."""
    if not calibration:
        return mark_safe("")
    names: dict[Literal["log", "replay"], str] = {"log": _("Original log"), "replay": _("Replay")}
    curves = [
        {
            "name": names[key],
            "marked": False,
            "points": [(ms, 1 - share, None) for ms, share in zip(calibration[key]["ms"], calibration["shares"], strict=True) if ms > 0],
        }
        for key in names
    ]
    chart = plot([curve for curve in curves if curve["points"]], _("Latency (ms)"), _("Fraction of slower requests"), True, True)
    head = format_html_join("", "<th>{}</th>", ((title,) for title in ("", _("mean (ms)"), "p50", "p90", "p99")))
    rows = format_html_join(
        "",
        "<tr><td>{}</td>{}</tr>",
        ((names[key], format_html_join("", "<td>{}</td>", ((f"{calibration[key][figure]:,.4g}",) for figure in FIGURES))) for key in names),
    )
    verdict = "" if calibration["sentence"] in shown else format_html('<p class="sum">{}</p>', calibration["sentence"])
    return format_html("<h3>{}</h3>{}{}<table><tr>{}</tr>{}</table>", _("Calibration"), verdict, chart or "", head, rows)
