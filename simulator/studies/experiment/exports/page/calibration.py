"""The report section that compares an imported diagram's latencies with those in its traces."""

from collections.abc import Collection
from typing import TypedDict

from simulator.rendering.markup import SafeString, format_html, format_html_join, mark_safe
from simulator.reports.language import gettext as _
from simulator.scenarios.trace_calibration import EntryJson


class Calibration(TypedDict):
    """The fields of a calibration that the report shows."""

    sentence: str
    entries: list[EntryJson]


def trace_calibration(calibration: Calibration | None, shown: Collection[str]) -> SafeString:
    """The section as HTML, without the verdict if that is already `shown`. Empty if the scenario was not imported from traces."""
    if not calibration:
        return mark_safe("")
    figures = [f"{figure} {side} (ms)" for figure in ("p50", "p99") for side in (_("measured"), _("simulated"))]
    head = format_html_join("", "<th>{}</th>", ((title,) for title in (_("Endpoint"), _("Requests"), *figures)))
    rows = format_html_join(
        "",
        '<tr><td class="text">{}</td><td>{}</td>{}</tr>',
        ((entry["name"], f"{entry['requests']:,}", _figures(entry)) for entry in calibration["entries"]),
    )
    verdict = "" if calibration["sentence"] in shown else format_html('<p class="sum">{}</p>', calibration["sentence"])
    return format_html(
        "<h2>{}</h2>{}<table><tr>{}</tr>{}</table><p>{}</p>",
        _("Calibration"),
        verdict,
        head,
        rows,
        _("These figures describe the diagram as it was imported."),
    )


def _figures(entry: EntryJson) -> SafeString:
    times = (side[figure] for figure in ("p50_ms", "p99_ms") for side in (entry["measured"], entry["simulated"]))
    return format_html_join("", "<td>{}</td>", (("–" if time is None else f"{time:,.10g}",) for time in times))
