"""What the viewer gets to see of a run of actors: the messages and timers of each window, and samples at even times."""

import re
from array import array
from itertools import count
from operator import add, itemgetter

from simulator.engine.clock import MS, NEVER
from simulator.engine.cluster import BURST
from simulator.engine.tracing.field_diff import WHOLE, to_json, tolerant_edit
from simulator.engine.tracing.gauge_log import GaugeLog
from simulator.engine.plain import SCALARS, plain
from simulator.engine.rows import CANCELLED, DELIVERED, DOWN, FATE, FATES, IN_FLIGHT, MESSAGE, OUTSIDE, ROW, SIZE, TIMER, WAITING
from simulator.engine.totals import percentile_ms

MESSAGES_AT_MOST = 5000
"""Messages of a Segment; beyond that every second, fourth, ... by its number. None in `Recording.at_most`: all."""

NAN = float("nan")
TIMER_FATES = {IN_FLIGHT: 0, WAITING: 0, DELIVERED: 1, CANCELLED: 2, DOWN: 3}
UNSETTLED = re.compile(b"[%c%c]" % (IN_FLIGHT, WAITING))
ROWS = ("changes", "health", "network", "writes", "notes", "actions", "breaches", "reached", "operations", "joined")


class Change(dict):
    """A row of changes. Where it is written as an edit, the whole "value" is still there for whoever asks in this process."""

    __slots__ = ("_whole",)

    def __init__(self, row: dict, whole):
        super().__init__(row)
        self._whole = whole

    def __missing__(self, name: str):
        if name != "value":
            raise KeyError(name)
        return plain(self._whole)


class Recording:
    """Gives tables of what happened since they were last taken."""

    def __init__(self, cluster, cut):
        self._cluster, self._cut = cluster, cut
        self.at_most = MESSAGES_AT_MOST
        self.next_ns = min(cut.sample_ns, cut.duration_ns)
        self._first = 0  # rows from this one on are of this window
        self._carried: list[int] = []  # earlier ones that were not final when it began
        self._samples: list[tuple] = []
        self.known: dict = {}
        self._before = self._counts()
        self._latencies = 0
        self._passing = False
        self._measures = [measure for _title, _unit, measure in cluster.facts.reporting.gauges.values()]
        self.gauges = GaugeLog(cluster)

    def wake(self, now_ns: int) -> None:
        """From here on somebody wants the tables again."""
        self.gauges.open()
        if self._passing:
            self._let_go()
            self._passing, self._cluster.let_go = False, None
            for node in self._cluster.ordered:
                node.disk.history = []
        if self.next_ns == NEVER and now_ns < self._cut.duration_ns:
            self.next_ns = min(now_ns + self._cut.sample_ns, self._cut.duration_ns)
            self._before, self._latencies = self._counts(), len(self._cluster.telling.latencies_ns)

    def sample(self) -> None:
        """Note counts, latencies and gauges at next_ns."""
        cluster, before, at_ns = self._cluster, self._before, self.next_ns
        sent, delivered, lost, *_outcomes = now = self._before = self._counts()
        mean_ms = p99_ms = NAN
        if len(cluster.telling.latencies_ns) > self._latencies:
            latencies = sorted(cluster.telling.latencies_ns[self._latencies:])
            mean_ms, p99_ms = sum(latencies) / len(latencies) / MS, percentile_ms(latencies, 0.99)
            self._latencies += len(latencies)
        gauges = []
        for measure in self._measures:
            value = measure(cluster)
            gauges.append(NAN if value is None else float(value))
        self.gauges.read(gauges)
        in_flight = sent - delivered - lost - cluster.counts.dropped
        self._samples.append((at_ns, sent - before[0], delivered - before[1], lost - before[2], in_flight,
                              now[3] - before[3], now[4] - before[4], now[5] - before[5], mean_ms, p99_ms, *gauges))
        end_ns = self._cut.duration_ns
        self.next_ns = min(at_ns + self._cut.sample_ns, end_ns) if at_ns < end_ns else NEVER

    def _counts(self) -> tuple:
        counts, outcomes = self._cluster.counts, self._cluster.telling.outcomes
        return (self._cluster.sent, counts.delivered, counts.lost + counts.cut + counts.down, outcomes["ok"], outcomes["fail"], outcomes["info"])

    def tables(self, rows: dict) -> dict:
        """The tables of the window. rows: what the Trace took, by table."""
        cluster = self._cluster
        entries = [(number, *ROW.unpack_from(cluster.rows, (number - cluster.base) * SIZE)) for number in self._carried]
        entries += map(add, zip(count(self._first)), ROW.iter_unpack(cluster.rows[(self._first - cluster.base) * SIZE:]))
        messages, meta = self._messages([entry for entry in entries if entry[8] == MESSAGE])
        timers = self._timers([entry for entry in entries if entry[8] == TIMER])
        disk = self._disks()
        self._carried = [entry[0] for entry in entries if entry[7] in (IN_FLIGHT, WAITING)]
        self._first = cluster.next_event
        self._forget_ends()
        gauges, gauges_meta = self.gauges.take()
        made = {**messages, **timers, **gauges, "disk": disk, "samples": self._sampled(), "meta": {"messages": meta, **gauges_meta}}
        made |= {name: rows.get(name, []) for name in ROWS} | cluster.telling.display.take()
        made["changes"] = self._changes(made["changes"])
        cluster.telling.values = []
        if self.at_most is None:
            made["others"], made["slips"] = self._others(entries), cluster.slips
            cluster.slips = []
        made["operations"] = made["operations"] + [operation.row() for operation in cluster.telling.open.values()]
        cluster.forget(min(self._carried[0] if self._carried else self._first, cluster.telling.hashed))
        return made

    def _changes(self, rows: list[tuple]) -> list[dict]:
        known, edited, made = self.known, iter(self._cluster.telling.values), []
        for at_ns, id, name, kind, what, event in rows:
            if type(what) in SCALARS:
                made.append({"at_ns": at_ns, "node": id, "field": name, "value": what, "event": event})
            else:
                row = {"at_ns": at_ns, "node": id, "field": name, **to_json((kind, what), known), "event": event}
                made.append(Change(row, what if kind == WHOLE else next(edited)))
        return made

    def pass_over(self) -> None:
        """Nobody wants the tables of this window, nor any before the next keyframe: many are let go at a time."""
        for node in () if self._passing else self._cluster.ordered:
            node.disk.history = None
        self._passing, self._samples, self.next_ns = True, [], NEVER
        self._cluster.let_go = self._let_go
        self.gauges.close()
        if self._cluster.next_event - self._first > BURST or self._cluster.now_ns == self._cut.duration_ns:
            self._let_go()

    def close(self) -> None:
        """After `pass_over`: no tables will be taken any more, so nothing is kept for them."""
        cluster = self._cluster
        cluster.ends = cluster.came = None
        cluster.telling.display.wanted = False

    def _let_go(self) -> None:
        """Hash what has happened so far, and forget it."""
        cluster = self._cluster
        cluster.settle()
        cluster.telling.trace.take()
        cluster.telling.display.skip()
        cluster.telling.values = []
        if cluster.ends is None:  # closed
            self._first = cluster.next_event
            return cluster.forget(cluster.telling.hashed)
        fates = cluster.rows[(self._first - cluster.base) * SIZE + FATE::SIZE]
        rows, offset = cluster.rows, FATE - cluster.base * SIZE
        self._carried = [number for number in self._carried if rows[number * SIZE + offset] in (IN_FLIGHT, WAITING)] + [
            self._first + found.start() for found in UNSETTLED.finditer(fates)]
        self._first = cluster.next_event
        self._forget_ends()
        cluster.forget(min(self._carried[0] if self._carried else self._first, cluster.telling.hashed))

    def _messages(self, entries: list[tuple]) -> tuple[dict, dict]:
        seen, stride = len(entries), 1
        while self.at_most is not None and len(entries) > self.at_most:
            stride *= 2
            entries = [entry for entry in entries if entry[0] % stride == 0]
        every, base = self._cluster.bodies, self._cluster.base
        bodies = [every[entry[0] - base] for entry in entries]
        columns = _columns(("id", "sent_ns", "arrive_ns", "cause", "src", "dst", "kind", "fate"), "dddd" + "HHHB", entries)
        columns["hue"] = array("i", map(self.hue, bodies) if self._cluster.facts.display.hue else [-1] * len(bodies))
        columns |= self._moments(entries)
        known = self.known
        if self._cluster.facts.actors.check_nodes:  # earlier releases simulated messages of any class
            bodies = [m if isinstance(m, tuple) else [getattr(m, name, None) for name in getattr(m, "_fields", ())] for m in bodies]
        values = [[*m] if SCALARS.issuperset(map(type, m)) else [value if type(value) in SCALARS else plain(value, known) for value in m]
                  for m in bodies]
        return ({"messages": columns, "bodies": values}, {"seen": seen, "kept": len(entries), "stride": stride})

    def _moments(self, entries: list[tuple]) -> dict:
        """Columns that few windows need: when a message came that had to wait or was taken from its way, and when
        one was lost, cut off or dropped. Without the column, or where it is NaN, that is when it arrives."""
        came, ends = self._cluster.came, self._cluster.ends
        found = {name: [times.get(entry[0], NAN) for entry in entries] for name, times in (("came_ns", came), ("end_ns", ends)) if times}
        return {name: array("d", column) for name, column in found.items() if column.count(NAN) < len(column)}

    def _disks(self) -> list[dict]:
        """What got to the disks, or was lost with them, oldest first."""
        rows = []
        for node in self._cluster.ordered:
            for at_ns, before, values in node.disk.history:
                row, edits = {"at_ns": at_ns, "node": node.id, "fields": {}}, {}
                for name, value in (values or {}).items():
                    if name[0] == "_":  # a keyframe has none of those either
                        continue
                    if type(value) in SCALARS:
                        row["fields"][name] = value
                    elif "edit" in (how := to_json(tolerant_edit(before.get(name), value), self.known)):
                        edits[name] = how["edit"]
                    else:
                        row["fields"][name] = how["value"]
                if edits:
                    row["edits"] = edits
                if values is None:
                    row["wiped"] = True
                rows.append(row)
            node.disk.history.clear()
        return sorted(rows, key=itemgetter("at_ns"))

    def _forget_ends(self) -> None:
        """What is over is not asked for again; what waits still is."""
        cluster = self._cluster
        cluster.ends.clear()
        if cluster.came:
            carried = set(self._carried)
            cluster.came = {event: at_ns for event, at_ns in cluster.came.items() if event in carried}

    def _timers(self, entries: list[tuple]) -> dict:
        """At most as many as messages, the first ones; `end_ns`: when it went off, was cancelled or died, NaN while it is set."""
        shown = entries[:self.at_most]
        ends = self._cluster.ends
        over = [entry[2] if entry[7] == DELIVERED else ends.get(entry[0], NAN) for entry in shown]
        abouts = [plain(self._cluster.bodies[entry[0] - self._cluster.base]) for entry in shown]
        return {"timers": self._timer_columns(shown) | {"end_ns": array("d", over)}} | ({"timer_abouts": abouts} if any(
            about is not None for about in abouts) else {})

    def _timer_columns(self, shown: list[tuple]) -> dict:
        columns = _columns(("id", "set_ns", "due_ns", "cause", "src", "node", "kind", "fate"), "dddd" + "HHHB", shown)
        del columns["src"]
        return columns | {"fate": array("B", map(TIMER_FATES.__getitem__, columns["fate"]))}

    def _others(self, entries: list[tuple]) -> list[dict]:
        """Starts, Actions and what the engine did itself, for they are causes; `what` as in rows.py. Not for viewers."""
        ids = [node.id for node in self._cluster.ordered]
        return [{"event": entry[0], "at_ns": entry[2], "cause": entry[3], "node": "" if entry[5] == OUTSIDE else ids[entry[5]], "what": entry[8]}
                for entry in entries if entry[7] == DELIVERED and entry[8] not in (MESSAGE, TIMER)]

    def hue(self, m) -> int:
        """The owner of the ballot, or the term, that message `m` carries; -1 where it carries none."""
        for name in self._cluster.facts.display.hue:
            value = getattr(m, name, None)
            if value is not None:
                return hue_of(self._cluster, value)
        return -1

    def _sampled(self) -> dict:
        names = ("t_ns", "sent", "delivered", "lost", "in_flight", "ok", "failed", "unknown", "mean_ms", "p99_ms")
        types = "d" + "I" * 7 + "ff"
        gauges = tuple(self._cluster.facts.reporting.gauges)
        names = tuple(f"engine.{name}" if name in gauges else name for name in names)  # a gauge keeps its name, such as HDFS's "lost"
        columns = _columns(names + gauges, types + "f" * len(gauges), self._samples)
        self._samples = []
        return columns

    def unfinished(self) -> bytes:
        """The packed rows that the Trace has not hashed."""
        cluster = self._cluster
        return bytes(cluster.rows[(cluster.telling.hashed - cluster.base) * SIZE:])

    def columns(self, rows) -> dict[str, list]:
        """Packed rows as columns of JSON values: of messages only."""
        cluster = self._cluster
        ids, messages = [node.id for node in cluster.ordered], [kind.__name__ for kind in cluster.facts.actors.messages]
        found = [row for row in ROW.iter_unpack(rows) if row[7] == MESSAGE]
        return {
            "sent_ns": [row[0] for row in found], "at_ns": [row[1] for row in found],
            "src": [ids[row[3]] if row[3] != OUTSIDE else None for row in found], "dst": [ids[row[4]] for row in found],
            "kind": [messages[row[5]] for row in found], "fate": [FATES[row[6]] for row in found],
        }


def _columns(names: tuple[str, ...], types: str, rows: list[tuple]) -> dict[str, array]:
    """The first columns of `rows` as arrays."""
    return dict(zip(names, map(array, types, zip(*rows)) if rows else map(array, types)))


def hue_of(cluster, value) -> int:
    """A ballot's owner as its place among the nodes, or the number of a term."""
    owner = getattr(value, "node", None)
    if owner is not None:
        return cluster.nodes[owner].index if owner in cluster.nodes else -1
    return value if value.__class__ is int else -1
