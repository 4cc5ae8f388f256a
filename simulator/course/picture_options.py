"""The fields of a figure's time window, captions, outcomes and pictures, after their templates are expanded."""

from typing import Annotated, Literal

from pydantic import Field

from simulator.course.document import Text, Tone
from simulator.scenarios.content import Part

MAX_MARKS = 600
"""Requests, messages, spans or dots in one picture."""


class Window(Part):
    """The part of the run that is played, in about `seconds` of real time."""

    from_ms: float = Field(default=0, ge=0)
    until_ms: float
    seconds: float = Field(default=6, ge=1, le=60)


class Caption(Part):
    """A sentence that is shown from `at_ms` until the next one."""

    at_ms: float
    text: Text


class Outcome(Part):
    """The result of a run, in a few words and a sentence."""

    title: Text
    text: Text = ""
    tone: Tone = "plain"


class Mark(Part):
    """The look of a message."""

    label: Text = ""
    tone: Tone = "request"


class RequestMark(Mark):
    """The look of a request."""

    big: bool = False


class Cell(Part):
    """A log entry, a key or a block. It is hollow unless `filled`; `note` is a small second label."""

    label: Text = ""
    note: Text = ""
    tone: Tone = "server"
    filled: bool = True


class NodeLook(Part):
    """What a node shows at one time."""

    text: Text = ""
    tone: Tone = "plain"
    cells: list[Cell] = Field(default=[], max_length=24)


class LegendItem(Cell):
    """Explains a mark with `text`."""

    text: Text
    shape: Literal["cell", "dot"] = "cell"


class Picture(Part):
    """The fields of every picture."""

    kind: str
    title: Text = ""
    legend: list[LegendItem] = Field(default=[], max_length=5)


class Queues(Picture):
    """Requests on their way through a balancer and the servers' queues. `clients` is a note on the clients' card."""

    clients: Text = ""
    balancer: bool = True
    tone: Tone = "plain"


class Nodes(Picture):
    """Cards in columns, and the messages between them."""

    columns: list[Annotated[list[str], Field(max_length=6)]] = Field(min_length=1, max_length=4)


class Rows(Picture):
    """A row for each node, with the cells aligned for comparison."""

    nodes: list[str] = Field(min_length=1, max_length=8)
    numbered: bool = False


class Marker(Part):
    """An instant on a time axis."""

    at_ms: float
    label: Text
    tone: Tone = "muted"


class Span(Part):
    """An operation or a task. Its `result` and `tone` appear when it ends."""

    lane: str
    from_ms: float
    until_ms: float | None
    label: Text = ""
    result: Text = ""
    tone: Tone = "plain"


class Timeline(Picture):
    """Lanes over time. Those that are nodes also show their downtime, and their messages if `message` is given."""

    lanes: list[str] = Field(min_length=1, max_length=8)
    spans: list[Span] = Field(default=[], max_length=MAX_MARKS)
    markers: list[Marker] = Field(default=[], max_length=4)


class Scaled(Picture):
    """A picture with a value axis from 0 to `max`, or to the largest value of all the figure's runs if that is greater."""

    unit: Text = ""
    max: float = Field(default=0, ge=0)


class Line(Part):
    """A time series of [time, value]."""

    label: Text
    points: list[Annotated[list[Annotated[float, Field(ge=0)]], Field(min_length=2, max_length=2)]]
    tone: Tone = "server"
    dashed: bool = False


class Chart(Scaled):
    """Lines over time."""

    lines: list[Line] = Field(min_length=1, max_length=4)
    markers: list[Marker] = Field(default=[], max_length=4)


class Bar(Part):
    """A quantity; null is unknown. `text` replaces the printed value."""

    label: Text
    value: float | None = Field(ge=0)
    text: Text = ""
    tone: Tone = "server"


class BarsFrame(Part):
    """The bars at one time."""

    bars: list[Bar] = Field(min_length=1, max_length=8)


class DotRow(Part):
    """A distribution, with a dot for each value."""

    label: Text
    values: list[Annotated[float, Field(ge=0)]] = Field(max_length=MAX_MARKS)
    text: Text = ""
    tone: Tone = "server"


class Dots(Scaled):
    """Distributions on one axis."""

    rows: list[DotRow] = Field(min_length=1, max_length=4)


class RingPoint(Cell):
    """A position as a fraction of the ring, clockwise from the top."""

    position: float = Field(ge=0, le=1)


class RingFrame(Part):
    """A hash ring at one time. An owner has the arc that ends at its position."""

    owners: list[RingPoint] = Field(max_length=MAX_MARKS)
    keys: list[RingPoint] = Field(default=[], max_length=MAX_MARKS)
