"""Turns a run into scenes: the JSON from which static/distviz/course/pictures draws a picture at any time.

A scene has its picture's options (picture_options.py) and, depending on its kind:

nodes       [{"id", "label", "states": [{"at_ms", "health", "text", "tone", "cells"}]}]    queues, nodes, rows, timeline
messages    [{"src", "dst", "sent_ms", "arrive_ms", "fate", "label", "tone"}]              nodes, rows, timeline
cuts        [{"at_ms", "links": [[src, dst]]}], the links that are blocked from then on    nodes, rows, timeline
requests    [{"server", "outcome", "label", "tone", "big", and REQUEST_TIMES}]             queues
frames      [{"at_ms", and the fields of BarsFrame or RingFrame}]                          bars, ring
"""

import json
import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from itertools import groupby
from operator import itemgetter

from simulator.course import picture_options as options
from simulator.course.document import Template
from simulator.course.errors import Place
from simulator.course.expressions import unknown
from simulator.course.node_states import Row
from simulator.course.picture_options import MAX_MARKS, Window
from simulator.course.rows import REQUEST_TIMES
from simulator.course.scope import Names, Scope
from simulator.course.setups import inheriting
from simulator.course.yaml_block import Model, validated
from simulator.engine.words import N_
from simulator.scenarios.content import Part

Scene = dict[str, object]
FRAMES = 40
MAX_SERVERS = 8


def scene_of(template: Template, scope: Scope, place: Place, window: Window, stops: Sequence[float]) -> Scene:
    """The scene of a picture. It is exact at `stops`, the times at which playback can rest."""
    with place.reporting(scope.context):
        if "from" in template:
            name, shared = str(template["from"]), scope.lesson.header.pictures
            if name not in shared:
                raise unknown(N_("Unknown picture {name}."), name, shared)
            template = shared[name] | {field: value for field, value in template.items() if field != "from"}
            place = inheriting(place, scope.lesson.place / "pictures" / name)
        kind = str(template.get("kind"))
        if kind not in KINDS:
            raise unknown(N_("Unknown kind of picture {name}."), kind, KINDS)
        return KINDS[kind](_Builder(template, scope, place, window, stops))


class _Builder:
    def __init__(self, template: Template, scope: Scope, place: Place, window: Window, stops: Sequence[float]) -> None:
        self._template, self._scope, self._place, self._window = template, scope, place, window
        self._stops = {window.from_ms, *stops, window.until_ms}
        self._run = scope.run
        self._validated: dict[str, Row] = {}

    def queues(self) -> Scene:
        picture = self._options(options.Queues, "request", "node")
        visible = (request for request in self._run.requests if self._overlaps([request[name] for name in REQUEST_TIMES]))
        requests = self._marks("request", options.RequestMark, visible, (*REQUEST_TIMES, "server", "outcome"))
        servers = [node for node in self._run.nodes if node.startswith("server-")]
        if len(servers) > MAX_SERVERS or len(self._run.nodes) > len(servers) + 1:
            message = N_("This picture shows one balancer and at most {limit} servers.")
            raise self._place.error(message, self._scope.context, limit=MAX_SERVERS)
        health = _changes((state["at_ms"], {"health": state["health"]}) for state in self._run.history("balancer-0"))
        return picture.model_dump() | {"nodes": [self._node(node) for node in servers], "requests": requests, "balancer_states": health}

    def nodes(self) -> Scene:
        picture = self._options(options.Nodes, "message", "node")
        columns = [column for column in picture.columns if column]
        nodes = [node for column in columns for node in column]
        return picture.model_dump() | {"columns": columns, "nodes": [self._node(node) for node in nodes]} | self._network(nodes)

    def rows(self) -> Scene:
        picture = self._options(options.Rows, "message", "node")
        return picture.model_dump() | {"nodes": [self._node(node) for node in picture.nodes]} | self._network(picture.nodes)

    def timeline(self) -> Scene:
        picture = self._options(options.Timeline, "message")
        self._check_markers(picture.markers)
        for lane in picture.lanes:
            if re.fullmatch(r"[a-z_]+-\d+", lane) and lane not in (*self._run.nodes, *(span.lane for span in picture.spans)):
                raise unknown(N_("Unknown node {name}."), lane, self._run.nodes)
        for span in picture.spans:
            if span.until_ms is not None and span.until_ms < span.from_ms:
                raise (self._place / "spans").error(N_("A span must not end before it starts."), self._scope.context)
            if span.lane not in picture.lanes:
                raise unknown(N_("Unknown lane {name}."), span.lane, picture.lanes)
        lanes = [
            self._node(lane) if lane in self._run.nodes else {"id": lane, "label": self._scope.name(lane), "states": []}
            for lane in picture.lanes
        ]
        spans = [span.model_dump() for span in picture.spans if self._overlaps([span.from_ms, span.until_ms])]
        return picture.model_dump() | {"nodes": lanes, "spans": spans} | self._network(picture.lanes)

    def chart(self) -> Scene:
        picture = self._options(options.Chart)
        self._check_markers(picture.markers)
        shown = [
            _corners(sorted((point for point in line.points if self._overlaps(point[:1])), key=itemgetter(0))) for line in picture.lines
        ]
        lines = [line.model_dump() | {"points": points} for line, points in zip(picture.lines, shown, strict=True)]
        return _scaled(picture, (value for points in shown for _t_ms, value in points)) | {"lines": lines}

    def bars(self) -> Scene:
        picture = self._options(options.Scaled, "bars")
        frames = self._frames(options.BarsFrame)
        values = (bar.value or 0 for _at_ms, frame in frames for bar in frame.bars)
        return _scaled(picture, values) | {"frames": _frame_rows(frames)}

    def dots(self) -> Scene:
        picture = self._options(options.Dots)
        return _scaled(picture, (value for row in picture.rows for value in row.values))

    def ring(self) -> Scene:
        picture = self._options(options.Picture, "owners", "keys")
        return picture.model_dump() | {"frames": _frame_rows(self._frames(options.RingFrame))}

    def _options(self, model: type[Model], *later: str) -> Model:
        """The picture's fields, except those that are expanded `later`, for each row or time."""
        for field in self._template:
            if field not in (*model.model_fields, *later):
                raise (self._place / field).error(unknown(N_("Unknown field {name}."), field, [*model.model_fields, *later]).sentence)
        fields = {field: value for field, value in self._template.items() if field not in later}
        return validated(model, self._scope.expand(fields, self._place, {}), self._place, self._scope.context)

    def _look(self, model: type[Part], template: object, place: Place, names: Names) -> Row | None:
        """The expanded template, or the first one in a list whose `when` holds; None if none does."""
        listed = [(item, place / index) for index, item in enumerate(template)] if isinstance(template, list) else [(template, place)]
        for item, its_place in listed:
            for value in self._scope.items(item, its_place, names):
                key = json.dumps([model.__name__, value], skipkeys=True, default=str)  # few looks differ, and validation is slow
                if key not in self._validated:
                    self._validated[key] = validated(model, value, its_place, self._scope.context).model_dump()
                return self._validated[key]
        return None

    def _overlaps(self, times: Sequence[float | None]) -> bool:
        """Whether something with these times is in the window. If the last is None, it never ends."""
        known = [at_ms for at_ms in times if at_ms is not None]
        return min(known) <= self._window.until_ms and (times[-1] is None or max(known) >= self._window.from_ms)

    def _check_markers(self, markers: Sequence[options.Marker]) -> None:
        if not all(self._overlaps([marker.at_ms]) for marker in markers):
            raise (self._place / "markers").error(N_("A marker must be within the figure's time."), self._scope.context)

    def _marks(self, field: str, model: type[Part], rows: Iterable[Mapping[str, object]], kept: Sequence[str]) -> list[Row]:
        """For each row to which the template `field` gives a look: that look and the row's `kept` fields."""
        marks = []
        for row in rows:
            if look := self._look(model, self._template.get(field, {}), self._place / field, {"it": row}):
                marks.append({name: row[name] for name in kept} | look)
            if len(marks) > MAX_MARKS:
                message = N_("A picture shows at most {limit} {field}s. Shorten its time.")
                raise self._place.error(message, self._scope.context, limit=MAX_MARKS, field=field)
        return marks

    def _network(self, nodes: Sequence[str]) -> Scene:
        if not nodes or len(set(nodes)) < len(nodes):
            raise self._place.error(N_("The picture must list at least one node, and none twice."), self._scope.context)
        drawn = set(nodes)
        sent = self._run.messages if "message" in self._template else []
        between = (message for message in sent if message["src"] in drawn and message["dst"] in drawn)
        visible = (message for message in between if self._overlaps([message["sent_ms"], message["arrive_ms"]]))
        messages = self._marks("message", options.Mark, visible, ("sent_ms", "arrive_ms", "src", "dst", "fate"))
        cuts: list[tuple[float, Row]] = []
        for at_ms, links in self._run.blocked_links:
            cuts.append((at_ms, {"links": [link for link in links if drawn.issuperset(link)]}))
        return {"messages": messages, "cuts": _changes(cuts)}

    def _node(self, node: str) -> Row:
        """A look may also depend on the node's operations, so it is evaluated when one of them begins or ends."""
        times = [state["at_ms"] for state in self._run.history(node)]
        times += [row[name] for row in self._run.rows("operations") if row["client"] == node for name in ("invoked_ms", "completed_ms")]
        states = []
        for at_ms in sorted(self._stops | {at_ms for at_ms in times if isinstance(at_ms, float) and self._overlaps([at_ms])}):
            state = self._run.state(node, at_ms)
            look = self._look(options.NodeLook, self._template.get("node", {}), self._place / "node", {"it": state, "t": at_ms})
            states.append((at_ms, {"health": state["health"]} | (look or options.NodeLook().model_dump())))
        return {"id": node, "label": self._scope.name(node), "states": _changes(states)}

    def _frames(self, model: type[Model]) -> list[tuple[float, Model]]:
        """The picture's frames with their times. One that equals its predecessor is left out, because validation is slow."""
        start, end = self._window.from_ms, self._window.until_ms
        times = sorted(self._stops | {start + (end - start) * index / FRAMES for index in range(FRAMES)})
        template = {field: value for field, value in self._template.items() if field in model.model_fields}
        frames: list[tuple[float, Model]] = []
        previous = None
        for at_ms in times:
            fields = self._scope.expand(template, self._place, {"t": at_ms})
            if fields != previous:
                frames.append((at_ms, validated(model, fields, self._place, self._scope.context)))
            previous = fields
        return frames


KINDS: dict[str, Callable[[_Builder], Scene]] = {
    "queues": _Builder.queues,
    "nodes": _Builder.nodes,
    "rows": _Builder.rows,
    "timeline": _Builder.timeline,
    "chart": _Builder.chart,
    "bars": _Builder.bars,
    "dots": _Builder.dots,
    "ring": _Builder.ring,
}


def _changes(timed: Iterable[tuple[object, Row]]) -> list[Row]:
    """The rows that differ from the one before, each with its time."""
    return [{"at_ms": next(equal)[0]} | row for row, equal in groupby(timed, key=lambda pair: pair[1])]


def _frame_rows(frames: Iterable[tuple[float, Part]]) -> list[Row]:
    return _changes((at_ms, frame.model_dump()) for at_ms, frame in frames)


def _corners(points: list[list[float]]) -> list[list[float]]:
    """The same line without the inner points of its level stretches."""
    stretches = (list(level) for _value, level in groupby(points, key=lambda point: point[1]))
    return [[t_ms, float(f"{value:.6g}")] for level in stretches for t_ms, value in (level if len(level) < 3 else [level[0], level[-1]])]


def _scaled(picture: options.Scaled, values: Iterable[float]) -> Scene:
    return picture.model_dump() | {"max": max([picture.max, *values])}
