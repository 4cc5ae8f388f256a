"""A stress test as one HTML page. Radio buttons select the measure and the cell, so it also works where scripts are blocked."""

import re
from collections.abc import Mapping
from functools import partial

from simulator.rendering.charts import Axis, Band, Line, LineChart, Point
from simulator.rendering.pages import render
from simulator.rendering.series_colours import series_colours
from simulator.rendering.told import said
from simulator.studies.stress.verdict.model import CellChart, StressResult

SPARE_COLOURS = ("--accent", "--ink-3", "--series-4", "--series-7")
"""For lines that belong to no row."""

Colours = Mapping[str, str]
"""The CSS variable of each row that is a strategy, by its key."""


def as_html(result: StressResult) -> str:
    """The page in the active language. The result may be incomplete."""
    colours = _choose_colours(result)
    computed = [
        (f"c{row_index}-{test_index}", row, test, cell)  # an id is made of indices, because keys may be a user's text
        for row_index, row in enumerate(result.rows)
        for test_index, (test, cell) in enumerate(zip(result.tests, row.cells, strict=True))
        if cell.state != "pending"
    ]
    focused = (name for name, row, test, _cell in computed if (row.key, test.key) == result.focus)
    return render(
        "studies/stress/exports/page.html.jinja",
        result=result,
        computed=computed,
        selected=next(focused, computed[0][0] if computed else None),
        folded=[row for row in result.rows if row.is_folded and any(cell.state != "pending" for cell in row.cells)],
        headline=_split_headline(result, colours),
        row_colours={row.key: colours[row.key] for row in result.rows if row.key in colours and (row.is_own or row.is_recommended)},
        build_chart=partial(_build_chart, colours),
    )


def _choose_colours(result: StressResult) -> Colours:
    """A chart shows a row beside the user's setup, so only those two must differ."""
    own = next((row for row in result.rows if row.is_own and row.strategy), None)
    if own is None:
        return {}
    colours = {own.key: series_colours([own.strategy])[0]}
    for row in result.rows:
        if row is not own:
            pair = series_colours([row.strategy, own.strategy])
            colours[row.key] = next(colour for colour in pair if colour != colours[own.key])
    return colours


def _split_headline(result: StressResult, colours: Colours) -> list[tuple[str, str | None]]:
    """Its parts, with a colour for each that names a row."""
    named = {said(name): colours.get(key) for key, name in result.names.items() if name}
    pattern = "|".join(map(re.escape, sorted(named, key=len, reverse=True)))
    headline = said(result.report.headline) if result.report else ""
    parts = re.split(f"({pattern})", headline) if named else [headline]
    return [(part, named.get(part)) for part in parts]


def _build_chart(colours: Colours, chart: CellChart) -> LineChart:
    factor, suffix = {"share": (100, " %"), "1/s": (1, "/s")}.get(chart.unit, (1, ""))
    lines = []
    for index, line in enumerate(chart.lines):
        values = (None, *line.values)  # the axis begins at 0 s, and the first value belongs to the end of the first step
        points = [Point(step * chart.step_s, value and factor * value) for step, value in enumerate(values)]
        lines.append(Line(line.title, colours.get(line.row, SPARE_COLOURS[index % len(SPARE_COLOURS)]), points))
    band = Band(chart.band_title, chart.from_s, chart.until_s) if chart.until_s > chart.from_s else None
    return LineChart(chart.title, lines, Axis(suffix=" s"), Axis(suffix=suffix), width_px=320, height_px=190, band=band)
