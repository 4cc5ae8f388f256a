"""The chart of a cell as inline SVG, in the colours of the page around it."""

from collections.abc import Mapping, Sequence
from itertools import groupby

from simulator.rendering.markup import SafeString, format_html, format_html_join, mark_safe
from simulator.reports.language import gettext
from simulator.reports.model import as_json
from simulator.studies.experiment.exports.page.plots import Scale
from simulator.studies.stress.verdict.model import CellChart

WIDTH, HEIGHT = 320, 190
LEFT, RIGHT, TOP, BOTTOM = 52, 18, 22, 22
HEADROOM = 1.1
DASHES = ("none", "5 3", "2 3", "8 3 2 3")
SPARE_COLOURS = ("--accent", "--ink-3", "--series-4", "--series-7")
"""For lines that belong to no row."""


def translate(text: str) -> str:
    """A text of a result in the active language. Only a Phrase is translated, so a user's text never is."""
    return str(as_json(text, gettext))


def render_chart(chart: CellChart | None, colours: Mapping[str, str]) -> SafeString:
    """A figure with its legend; nothing without a value to draw. colours: the CSS variable of each row."""
    values = [value for line in chart.lines for value in line.values if value is not None] if chart else []
    if chart is None or not values:
        return mark_safe("")
    end_s = chart.step_s * max(len(line.values) for line in chart.lines)
    x = Scale([0.0, end_s], LEFT, WIDTH - RIGHT)
    y = Scale([min(values), HEADROOM * max(values)], HEIGHT - BOTTOM, TOP)
    lines, legend = [], []
    for index, line in enumerate(chart.lines):
        colour = colours.get(line.row, SPARE_COLOURS[index % len(SPARE_COLOURS)])
        stroke = format_html('class="line" style="stroke:var({})" stroke-dasharray="{}"', colour, DASHES[index % len(DASHES)])
        lines.append((stroke, _trace(line.values, chart.step_s, x, y)))
        legend.append((stroke, translate(line.title)))
    return format_html(
        '<figure><figcaption>{title}</figcaption><svg viewBox="0 0 {width} {height}" role="img" aria-label="{title}">'
        '{band}{axes}{lines}</svg><p class="lines">{legend}</p></figure>',
        title=translate(chart.title),
        width=WIDTH,
        height=HEIGHT,
        band=_render_band(chart, x, end_s),
        axes=_render_axes(chart.unit, x, y),
        lines=format_html_join("", '<path {} d="{}"/>', lines),
        legend=format_html_join(" ", '<span><svg viewBox="0 0 22 8" aria-hidden="true"><path {} d="M0 4H22"/></svg>{}</span>', legend),
    )


def _trace(values: Sequence[float | None], step_s: float, x: Scale, y: Scale) -> str:
    """An unknown value leaves a gap. The "h0" makes a single point visible."""
    points = [None if value is None else f"{x((index + 1) * step_s):.0f} {y(value):.0f}" for index, value in enumerate(values)]
    stretches = (filter(None, stretch) for is_known, stretch in groupby(points, bool) if is_known)
    return "".join(f"M{' '.join(stretch)}h0" for stretch in stretches)


def _render_band(chart: CellChart, x: Scale, end_s: float) -> SafeString:
    if chart.until_s <= chart.from_s:
        return mark_safe("")
    left, right = x(min(chart.from_s, end_s)), x(min(chart.until_s, end_s))
    return format_html(
        '<rect class="band" x="{}" y="{}" width="{}" height="{}"/><text x="{}" y="{}">{}</text>',
        left,
        TOP,
        round(right - left, 1),
        HEIGHT - BOTTOM - TOP,
        min(left, WIDTH / 3),
        TOP - 7,
        translate(chart.band_title),
    )


def _render_axes(unit: str, x: Scale, y: Scale) -> SafeString:
    factor, suffix = {"share": (100, " %"), "1/s": (1, "/s")}.get(unit, (1, ""))
    across = ((LEFT, y(tick), WIDTH - RIGHT, LEFT - 6, round(y(tick) + 4), f"{factor * tick:,.6g}{suffix}") for tick in y.ticks())
    along = ((x(tick), HEIGHT - 5, f"{tick:,.6g} s") for tick in x.ticks())
    return format_html(
        "{}{}",
        format_html_join("", '<path class="grid" d="M{} {}H{}"/><text x="{}" y="{}" class="end">{}</text>', across),
        format_html_join("", '<text x="{}" y="{}" class="middle">{}</text>', along),
    )
