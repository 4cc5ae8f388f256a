"""Plots of a report as inline SVG: no script, no network, the same in print. Every series has a colour and a mark of its own."""

from math import ceil, floor, log10

from simulator.rendering.markup import SafeString, format_html, format_html_join, mark_safe
from simulator.rendering.series_colours import printed_colours


WIDE, HIGH = 640, 320
LEFT, RIGHT, TOP, BOTTOM = 64, 28, 12, 44

MARKS = ("M-4-4h8v8h-8z", "M0-5L5 4H-5z", "M-5 0A5 5 0 1 0 5 0A5 5 0 1 0 -5 0", "M0-6L6 0L0 6L-6 0z",
         "M0 5L5-4H-5z", "M-4-1h3v-3h2v3h3v2h-3v3h-2v-3h-3z", "M-5-2h10v4h-10z", "M-2-5h4v10h-4z")


class Scale:
    """From values to places: linear from 0 (or the least below), or logarithmic between whole powers of ten."""

    def __init__(self, values: list[float], start: float, end: float, log: bool = False, from_zero: bool = True):
        self.log, self._start, self._end = log, start, end
        if log:
            self._low, self._high = floor(log10(min(values))), ceil(log10(max(values)))
            self._high += self._high == self._low
            return
        self._low = min(0.0, *values) if from_zero else min(values)
        self._high = max(values) if max(values) > self._low else self._low + 1.0

    def __call__(self, value: float) -> float:
        share = ((log10(value) if self.log else value) - self._low) / (self._high - self._low)
        return round(self._start + share * (self._end - self._start), 1)

    def ticks(self) -> list[float]:
        """Some round values."""
        if self.log:
            return [10.0**power for power in range(self._low, self._high + 1)]
        span = self._high - self._low
        step = 10 ** floor(log10(span / 4))
        step *= next(times for times in (1, 2, 5, 10) if span / (step * times) <= 6)
        return [step * number for number in range(ceil(self._low / step), floor(self._high / step) + 1)]


def plot(series: list[dict], x_title: str, y_title: str, log_x: bool = False, log_y: bool = False) -> SafeString:
    """series: [{"name", "points": [(x, y, half of the interval | None)], "marked": whether each point has a mark,
    "strategy": its name, if the series shows one}].

    "" where there is nothing to be drawn.
    """
    if not any(one["points"] for one in series):
        return mark_safe("")
    legend = format_html_join("", "{}", ((_entry(number, series[number]["name"], colour),) for number, colour in enumerate(colours_of(series))))
    return format_html(
        '<figure><svg viewBox="0 0 {} {}" role="img"><title>{}: {}</title>{}</svg><figcaption>{}</figcaption></figure>',
        WIDE, HIGH, y_title, x_title, plot_elements(series, x_title, y_title, log_x, log_y), legend)


def plot_elements(series: list[dict], x_title: str, y_title: str, log_x: bool = False, log_y: bool = False) -> SafeString:
    """The axes and lines of `plot`, without the <svg> element and the legend. There must be at least one point."""
    points = [point for one in series for point in one["points"]]
    x = Scale([point[0] for point in points], LEFT, WIDE - RIGHT, log_x, from_zero=False)
    ends = [end for _x, y, half in points for end in (_interval(y, half or 0) if not log_y else (y,))]
    y = Scale(ends, HIGH - BOTTOM, TOP, log_y)
    lines = format_html_join("", "{}", ((_line(number, series[number], colour, x, y),) for number, colour in enumerate(colours_of(series))))
    return format_html("{}{}", _axes(x, y, x_title, y_title), lines)


def colours_of(series: list[dict]) -> list[str]:
    """The colour of each series."""
    return printed_colours([line.get("strategy", "") for line in series])


def _interval(value: float, half: float) -> tuple[float, float]:
    """Its ends; what is never negative is not drawn so."""
    return max(value - half, min(value, 0.0)), value + half


def _axes(x: Scale, y: Scale, x_title: str, y_title: str) -> SafeString:
    floor_y, middle = HIGH - BOTTOM, (TOP + HIGH - BOTTOM) / 2
    across = format_html_join("", '<path class="grid" d="M{} {}H{}"/><text x="{}" y="{}" class="end">{}</text>', (
        (LEFT, y(tick), WIDE - RIGHT, LEFT - 6, y(tick) + 4, _written(tick)) for tick in y.ticks()))
    down = format_html_join("", '<path class="grid" d="M{} {}V{}"/><text x="{}" y="{}" class="middle">{}</text>', (
        (x(tick), TOP, floor_y, x(tick), floor_y + 16, _written(tick)) for tick in x.ticks()))
    return format_html('{}{}<text x="{}" y="{}" class="middle">{}</text><text transform="translate(14 {}) rotate(-90)" class="middle">{}</text>',
                       across, down, (LEFT + WIDE - RIGHT) / 2, HIGH - 6, x_title, middle, y_title)


def _written(tick: float) -> str:
    """Without an exponent: 0.00001 and not 1e-05."""
    text = f"{tick:,.6g}"
    return f"{tick:.{-floor(log10(abs(tick)))}f}" if "e-" in text else text


def _line(number: int, one: dict, colour: str, x: Scale, y: Scale) -> SafeString:
    mark = MARKS[number % len(MARKS)]
    path = "M" + "L".join(f"{x(at)} {y(value)}" for at, value, _half in one["points"])
    made = format_html('<path d="{}" fill="none" stroke="{}" stroke-width="2"/>', path, colour)
    if not one.get("marked", True):
        return made
    bars = format_html_join("", '<path d="M{} {}V{}" stroke="{}"/>', (
        (x(at), *map(y, _interval(value, half)), colour) for at, value, half in one["points"] if half))
    marks = format_html_join("", '<path transform="translate({} {})" d="{}" fill="{}"/>', (
        (x(at), y(value), mark, colour) for at, value, _half in one["points"]))
    return format_html("{}{}{}", made, bars, marks)


def _entry(number: int, name: str, colour: str) -> SafeString:
    return format_html('<span><svg viewBox="-8 -8 16 16" class="mark"><path d="{}" fill="{}"/></svg>{}</span> ',
                       MARKS[number % len(MARKS)], colour, name)
