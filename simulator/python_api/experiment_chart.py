"""An experiment's chart as one SVG element: lines along a numeric axis, otherwise bars. It has no script and loads nothing."""

import re
from collections.abc import Sequence
from html import escape
from typing import NamedTuple, NotRequired, TypedDict, cast

from simulator.python_api.experiment_summary import Summary, place
from simulator.python_api.experiment_tables import Quantity, sized_title
from simulator.python_api.tables import Table, printable
from simulator.rendering.series_colours import printed_colours, strategy_at
from simulator.reports import units
from simulator.studies.experiment.exports.page.plots import HIGH, LEFT, MARKS, WIDE, Scale, colours_of, plot_elements
from simulator.studies.experiment.exports.page.report import x_axis
from simulator.studies.experiment.verdict.readings import (
    sizes_in,
)

MAX_LINES, MAX_BARS = len(MARKS), 40
LOG_RATIO = 30
"""The y-axis is logarithmic if its values differ by more than this factor."""
DARK_BELOW = 0x70
ROW_PX, CHARACTER_PX, VALUE_PX, MAX_LABEL = 22, 6.2, 130, 48

STYLE = (
    ".distviz-chart text{font:11px system-ui,sans-serif;fill:currentColor}.distviz-chart .end{text-anchor:end}"
    ".distviz-chart .middle{text-anchor:middle}.distviz-chart .grid{stroke:currentColor;opacity:.2}"
)


class Series(TypedDict):
    """A line, as report_plots takes it. A point is (x, y, half-width of the interval)."""

    name: str
    points: list[tuple[float, float, float | None]]
    marked: bool
    strategy: NotRequired[str]


class Bar(NamedTuple):
    """A bar with the text at its end. `estimate` is the mean and the half-width of its interval."""

    name: str
    estimate: tuple[float, float | None] | None
    text: str
    strategy: str = ""


class Drawing(NamedTuple):
    """The content of a chart."""

    title: str
    elements: str
    height_px: int

    def svg(self, standalone: bool) -> str:
        """The SVG element. If it is not `standalone`, it takes the text colour and the background of the page."""
        colour, background = (' color="#1a1a1a"', '<rect width="100%" height="100%" fill="#fff"/>') if standalone else ("", "")
        elements = self.elements if standalone else re.sub(r'="(#[0-9a-f]{6})"', _visible_on_any_page, self.elements)
        return (
            f'<svg xmlns="http://www.w3.org/2000/svg" class="distviz-chart" role="img" viewBox="0 0 {WIDE} {self.height_px}" '
            f'width="{WIDE}" height="{self.height_px}" style="max-width:100%;height:auto"{colour}>'
            f"<title>{_text(self.title)}</title><style>{STYLE}</style>{background}{elements}</svg>"
        )


def metric_chart(summary: Summary, cells: Table, positions: Sequence[list[int]], quantity: Quantity) -> Drawing:
    """One quantity of all cells, with its confidence intervals."""
    axis = (None, sized_title(summary)) if summary["sizing"] else x_axis(dict(summary))
    lines: dict[tuple[int | None, ...], Series] = {}
    for at, row in zip(positions, cells, strict=True) if axis else ():
        along = axis and axis[0]
        x = row["servers"] if along is None else summary["axes"][along]["values"][at[along]]["value"]
        if estimate := quantity.of(row):
            others = [None if number == along else index for number, index in enumerate(at)]
            strategy = strategy_at(summary["axes"], others)
            line = lines.setdefault(tuple(others), {"name": place(summary, others), "points": [], "marked": True, "strategy": strategy})
            line["points"].append((cast(float, x), *estimate))
    if axis and lines:
        missing = sum(quantity.of(row) is None for row in cells)
        reason = "no value" if "metrics" in summary else "unstable or no value"
        notes = [f"Not shown: {missing:,} of {len(cells):,} configurations ({reason})."] if missing else []
        return _lines(list(lines.values()), axis[1], quantity.title, notes)
    return _bars([_bar(summary, at, row, quantity) for at, row in zip(positions, cells, strict=True)], quantity.title)


def sizing_chart(summary: Summary) -> Drawing:
    """The answer for each combination of the axes' values. Without axes, the latency of each tested value beside the SLO."""
    sizes, target = sizes_in(summary["answer"]), summary["sizing"]
    assert target is not None, "it is a sizing"
    probes = sizes[0]["probes"]
    points: list[tuple[float, float, float | None]] = [
        (float(probe["servers"]), ms, None) for probe in probes if (ms := probe["percentile_ms"]) is not None
    ]
    if summary["axes"] or not points:
        bars = [
            Bar(
                place(summary, size["at"]),
                None if size["servers"] is None else (size["servers"], None),
                "none in the range" if size["servers"] is None else f"{size['servers']:,}",
                strategy_at(summary["axes"], size["at"]),
            )
            for size in sizes
        ]
        return _bars(bars, "Highest load that meets the SLO" if target.get("largest") else "Servers needed")
    name = f"p{100 * target['percentile']:.6g} latency"
    slo: Series = {
        "name": f"SLO: {target['below_ms']:,.6g} ms",
        "marked": False,
        "points": [(probe["servers"], target["below_ms"], None) for probe in probes],
    }
    missing = [f"{probe['servers']:,}" for probe in probes if probe["percentile_ms"] is None]
    notes = [f"Not shown: {', '.join(missing)} (unstable or too many errors)."] if missing else []
    return _lines([{"name": name, "points": points, "marked": True}, slo], sized_title(summary), f"{name} (ms)", notes)


def _bar(summary: Summary, at: list[int], row: dict[str, object], quantity: Quantity) -> Bar:
    estimate = quantity.of(row)
    name = ", ".join(filter(None, [place(summary, at), f"{sized_title(summary)} = {row['servers']}" if summary["sizing"] else ""]))
    text = units.estimate(*estimate) if estimate else "unstable" if row.get("stable") is False else "no value"
    return Bar(name, estimate, text, strategy_at(summary["axes"], at))


def _lines(lines: list[Series], x_title: str, y_title: str, notes: list[str]) -> Drawing:
    shown = lines[:MAX_LINES]
    values = [y for line in shown for _x, y, _half in line["points"]]
    log_y = min(values) > 0 and max(values) > LOG_RATIO * min(values)
    series = [
        {**line, "points": sorted((x, y, None if log_y and half and half >= y else half) for x, y, half in line["points"])}
        for line in shown
    ]  # a logarithmic axis cannot show an interval that reaches 0
    parts = [str(plot_elements(series, printable(x_title), printable(y_title + (", log scale" if log_y else "")), log_y=log_y))]
    x, y, colours = float(LEFT), HIGH + 14, colours_of(series)
    for number, line in enumerate(line for line in shown if line["name"]):
        name = _shortened(line["name"], 2 * MAX_LABEL - 4)
        width = 34 + CHARACTER_PX * len(name)
        x, y = (LEFT, y + ROW_PX) if x > LEFT and x + width > WIDE else (x, y)
        mark = MARKS[number] if line["marked"] else "M-7-1h14v2h-14z"
        parts.append(
            f'<path transform="translate({x + 6:.1f} {y})" d="{mark}" fill="{colours[number]}"/>'
            f'<text x="{x + 17:.1f}" y="{y + 4}">{_text(name)}</text>'
        )
        x += width
    notes = [*notes, f"The first {MAX_LINES} of {len(lines):,} lines."] if len(lines) > MAX_LINES else notes
    return _with_notes(f"{y_title} by {x_title}", parts, y + 12 if x > LEFT else HIGH, notes)


def _bars(bars: list[Bar], title: str) -> Drawing:
    shown, top = bars[:MAX_BARS], 30
    names = [_shortened(bar.name, MAX_LABEL) for bar in shown]
    left = round(16 + CHARACTER_PX * max(map(len, names)))
    ends = [
        (bar.estimate[0] - (bar.estimate[1] or 0), bar.estimate[0] + (bar.estimate[1] or 0)) if bar.estimate else (0, 0) for bar in shown
    ]
    if all(bar.estimate[0] >= 0 for bar in shown if bar.estimate):
        ends = [(max(low, 0), high) for low, high in ends]
    x = Scale([0, *(end for pair in ends for end in pair)], left, WIDE - VALUE_PX)
    bottom = top + ROW_PX * len(shown)
    strategies = list(dict.fromkeys(bar.strategy for bar in shown))
    colours = dict(zip(strategies, printed_colours(strategies), strict=True))
    parts = [f'<text x="{left}" y="18">{_text(title)}</text><path class="grid" d="M{x(0)} {top}V{bottom}"/>']
    for number, (bar, name, (low, high)) in enumerate(zip(shown, names, ends, strict=True)):
        y = top + ROW_PX * number + ROW_PX // 2
        parts.append(f'<text x="{left - 8}" y="{y + 4}" class="end">{_text(name)}<title>{_text(bar.name)}</title></text>')
        if bar.estimate:
            parts.append(f'<path d="M{x(0)} {y}H{x(bar.estimate[0])}" stroke="{colours[bar.strategy]}" stroke-width="14"/>')
        if high > low:
            parts.append(f'<path d="M{x(low)} {y - 4}v8v-4H{x(high)}v-4v8" fill="none" stroke="currentColor"/>')
        parts.append(f'<text x="{x(max(high, 0)) + 6:.1f}" y="{y + 4}">{_text(bar.text)}</text>')
    return _with_notes(title, parts, bottom + 6, [f"The first {MAX_BARS} of {len(bars):,} configurations."] if len(bars) > MAX_BARS else [])


def _visible_on_any_page(attribute: re.Match[str]) -> str:
    """A dark page would hide the darkest colours, so these take on some of the page's text colour."""
    colour = attribute[1]
    return f'="color-mix(in srgb,{colour} 65%,currentColor)"' if max(bytes.fromhex(colour[1:])) < DARK_BELOW else attribute[0]


def _with_notes(title: str, parts: list[str], height_px: int, notes: list[str]) -> Drawing:
    texts = (f'<text x="{LEFT}" y="{height_px + ROW_PX * number + 14}">{_text(note)}</text>' for number, note in enumerate(notes))
    return Drawing(title, "".join([*parts, *texts]), height_px + ROW_PX * len(notes))


def _shortened(text: str, most: int) -> str:
    """The middle is cut, because names of configurations often differ only at their ends."""
    return text if len(text) <= most else f"{text[: most // 2]}…{text[-(most // 2 - 1) :]}"


def _text(text: str) -> str:
    return escape(printable(text))
