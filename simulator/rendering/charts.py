"""Line and bar charts as SVG, for reports, notebooks and image files. This module lays them out, and templates/charts.svg.jinja draws.

A colour is the name of a CSS variable, as series_colours.py gives it.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import groupby
from math import ceil, floor, log10
from typing import NamedTuple

from simulator.rendering.pages import render

HEADROOM = 1.1


class Point(NamedTuple):
    """half: the half-width of the interval around y. A line has a gap where y is None."""

    x: float
    y: float | None
    half: float | None = None


class Line(NamedTuple):
    """Besides their colours, lines differ in their marks, or without marks in their dashes."""

    name: str
    colour: str
    points: Sequence[Point]
    has_marks: bool = False


class Axis(NamedTuple):
    """suffix: follows the number at each tick."""

    title: str = ""
    is_log: bool = False
    suffix: str = ""


class Band(NamedTuple):
    """A highlighted range of x, such as the time of a fault."""

    title: str
    start: float
    end: float


class Bar(NamedTuple):
    """text: appears at its end. Without a value there is only the text."""

    name: str
    text: str
    value: float | None
    half: float | None = None
    colour: str = "--series-1"

    @property
    def interval(self) -> tuple[float, float]:
        """The ends of its error bar."""
        return _find_interval(self.value or 0, self.half)


class Scale:
    """Maps values to pixels: linearly between the extremes of `values`, or logarithmically between whole powers of ten."""

    def __init__(self, values: Sequence[float], start_px: float, end_px: float, is_log: bool = False) -> None:
        self.start_px, self.end_px, self._is_log = start_px, end_px, is_log
        low, high = (floor(log10(min(values))), ceil(log10(max(values)))) if is_log else (min(values), max(values))
        self._low, self._high = low, high if high > low else low + 1

    def __call__(self, value: float) -> float:
        """The position of `value`, within the range of pixels."""
        share = ((log10(value) if self._is_log else value) - self._low) / (self._high - self._low)
        return round(self.start_px + min(1, max(0, share)) * (self.end_px - self.start_px), 1)

    def list_ticks(self) -> list[tuple[float, str]]:
        """The positions and labels of some round values. No label has a negative exponent."""
        if self._is_log:
            ticks = [10.0**power for power in range(int(self._low), int(self._high) + 1)]
        else:
            span = self._high - self._low
            step = 10 ** floor(log10(span / 4))
            step *= next(times for times in (1, 2, 5, 10) if span / (step * times) <= 6)
            ticks = [step * number for number in range(ceil(self._low / step), floor(self._high / step) + 1)]
        return [(self(tick), f"{tick:.15f}".rstrip("0") if 0 < abs(tick) < 1e-4 else f"{tick:,.6g}") for tick in ticks]


@dataclass(frozen=True)
class LineChart:
    """It is false if no point has a value, and then cannot be drawn. notes: appear below an image."""

    title: str
    lines: Sequence[Line]
    x_axis: Axis
    y_axis: Axis
    width_px: int = 440
    height_px: int = 260
    band: Band | None = None
    notes: Sequence[str] = ()

    def __bool__(self) -> bool:
        return any(point.y is not None for line in self.lines for point in line.points)

    @cached_property
    def x(self) -> Scale:
        """The horizontal scale."""
        values = [point.x for line in self.lines for point in line.points]
        return Scale(values, 64 if self.y_axis.title else 52, self.width_px - 22, self.x_axis.is_log)

    @cached_property
    def y(self) -> Scale:
        """The vertical scale. A linear one includes 0."""
        values = [end for line in self.lines for point in line.points for end in self.find_interval(point)]
        if not self.y_axis.is_log:
            values += [0, HEADROOM * max(values)]
        return Scale(values, self.height_px - (44 if self.x_axis.title else 22), 22 if self.band else 10, self.y_axis.is_log)

    def find_interval(self, point: Point) -> tuple[float, ...]:
        """The ends of a point's error bar. A logarithmic axis cannot show an interval that reaches 0."""
        if point.y is None:
            return ()
        low, high = _find_interval(point.y, point.half)
        return (point.y, point.y) if self.y_axis.is_log and low <= 0 else (low, high)

    def trace(self, line: Line) -> str:
        """The SVG path of a line. The "h0" makes a single point visible."""
        points = [None if point.y is None else f"{self.x(point.x):g} {self.y(point.y):g}" for point in line.points]
        stretches = (filter(None, stretch) for is_known, stretch in groupby(points, bool) if is_known)
        return "".join(f"M{' '.join(stretch)}h0" for stretch in stretches)


@dataclass(frozen=True)
class BarChart:
    """Horizontal bars. notes: appear below them."""

    title: str
    bars: Sequence[Bar]
    notes: Sequence[str] = ()
    width_px: int = 640

    def create_scale(self, start_px: float, end_px: float) -> Scale:
        """The horizontal scale, which includes 0."""
        return Scale([0, *(end for bar in self.bars for end in bar.interval)], start_px, end_px)


def render_image(chart: LineChart | BarChart, is_standalone: bool) -> str:
    """One SVG element with its legend. Unless it `is_standalone`, it takes the text colour and the background of its page."""
    return render("rendering/templates/image.svg.jinja", chart=chart, is_standalone=is_standalone)


def _find_interval(value: float, half: float | None) -> tuple[float, float]:
    """The interval of a positive value ends at 0, because such quantities are never negative."""
    return max(value - (half or 0), 0) if value >= 0 else value - (half or 0), value + (half or 0)
