"""The report section about a replayed log: how it was imported, its service times, and how well the replay matches it."""

from typing import Any

from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString, mark_safe
from django.utils.translation import gettext as _

from simulator.web.experiments.report_plots import plot

FIGURES = ("mean_ms", "p50_ms", "p90_ms", "p99_ms")


def traffic(reading: dict[str, Any] | None) -> SafeString:
    """The section as HTML. Empty if no log was replayed."""
    if not reading:
        return mark_safe("")
    rows = format_html_join("", '<tr><td>{}</td><td class="text">{}</td></tr>', [row for row in _facts(reading) if row[1]])
    notes = dict.fromkeys([*([reading["work"]] if reading["work"] else []), *reading["warnings"]])
    return format_html("<h2>{}</h2><table>{}</table><ul>{}</ul>{}", _("Log import details"), rows,
                       format_html_join("", "<li>{}</li>", ((note,) for note in notes)), _calibration(reading["calibration"]))


def _facts(reading: dict[str, Any]) -> list[tuple[str, str | None]]:
    end = _("the end of a request (its duration was subtracted)")
    return [
        (_("Format"), reading["format_title"]),
        (_("Requests"), f"{reading['rows']:,}"), (_("Rejected rows"), f"{reading['refused']:,}" if reading["refused"] else None),
        (_("Log duration"), f"{reading['span_s']:,.6g} s"),
        (_("Log timestamps mark"), reading["format"] and (end if reading["time_is"] == "end" else _("the start of a request"))),
        (_("Mean logged duration"), _ms(reading["mean_duration_s"])), (_("Mean replayed service time"), _ms(reading["mean_demand_s"])),
    ]


def _ms(seconds: float | None) -> str | None:
    return None if seconds is None else f"{seconds * 1000:,.4g} ms"


def _calibration(found: dict[str, Any] | None) -> SafeString:
    """The latency distributions of the log and its replay, which should coincide, with their percentiles."""
    if not found:
        return mark_safe("")
    names = {"log": _("Original log"), "replay": _("Replay")}
    curves = [{"name": names[key], "marked": False, "points": [
        (ms, 1 - share, None) for ms, share in zip(found[key]["ms"], found["shares"], strict=True) if ms > 0]} for key in names]
    drawn = plot([curve for curve in curves if curve["points"]], _("Latency (ms)"), _("Fraction of slower requests"), True, True)
    head = format_html_join("", "<th>{}</th>", ((title,) for title in ("", _("mean (ms)"), "p50", "p90", "p99")))
    rows = format_html_join("", "<tr><td>{}</td>{}</tr>", ((names[key], format_html_join(
        "", "<td>{}</td>", ((f"{found[key][figure]:,.4g}",) for figure in FIGURES))) for key in names))
    return format_html('<h3>{}</h3><p class="sum">{}</p>{}<table><tr>{}</tr>{}</table>',
                       _("Calibration"), found["sentence"], drawn or "", head, rows)
