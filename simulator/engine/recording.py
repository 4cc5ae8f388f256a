"""What the viewer gets to see of a run of actors: the messages and timers of each window, and samples at even times."""

import re
from array import array
from itertools import count
from operator import add

from simulator.engine.clock import NEVER
from simulator.engine.cluster import BURST
from simulator.engine.field_diff import WHOLE, edit, to_json
from simulator.engine.gauge_log import GaugeLog
from simulator.engine.plain import SCALARS, plain
from simulator.engine.rows import CANCELLED, DELIVERED, DOWN, FATE, FATES, IN_FLIGHT, MESSAGE, OUTSIDE, ROW, SIZE, TIMER, WAITING
from simulator.engine.totals import latency_ms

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
        cluster, now = self._cluster, self._counts()
        spent = [one - before for one, before in zip(now, self._before, strict=True)]
        in_flight = cluster.sent - sum(now[1:3]) - cluster.counts.dropped
        latencies = cluster.telling.latencies_ns[self._latencies:]
        latency = latency_ms(latencies)
        values = [measure(cluster) for _title, _unit, measure in cluster.facts.gauges.values()]
        gauges = [NAN if value is None else float(value) for value in values]
        self.gauges.read(gauges)
        nothing = float("nan")
        self._samples.append((self.next_ns, *spent[:3], in_flight, *spent[3:], latency["mean"] if latencies else nothing,
                              latency["p99"] if latencies else nothing, *gauges))
        self._before, self._latencies = now, self._latencies + len(latencies)
        self.next_ns = min(self.next_ns + self._cut.sample_ns, self._cut.duration_ns) if self.next_ns < self._cut.duration_ns else NEVER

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
        known, edited = self.known, iter(self._cluster.telling.values)
        return [{"at_ns": at_ns, "node": id, "field": name, "value": what if type(what) in SCALARS else plain(what, known), "event": event}
                if kind == WHOLE else
                Change({"at_ns": at_ns, "node": id, "field": name, **to_json((kind, what), known), "event": event}, next(edited))
                for at_ns, id, name, kind, what, event in rows]

    def pass_over(self) -> None:
        """Nobody wants the tables of this window, nor any before the next keyframe: many are let go at a time."""
        for node in () if self._passing else self._cluster.ordered:
            node.disk.history = None
        self._passing, self._samples, self.next_ns = True, [], NEVER
        self._cluster.let_go = self._let_go
        self.gauges.close()
        if self._cluster.next_event - self._first > BURST or self._cluster.now_ns == self._cut.duration_ns:
            self._let_go()

    def _let_go(self) -> None:
        """Hash what has happened so far, and forget it."""
        cluster = self._cluster
        cluster.settle()
        cluster.telling.trace.take()
        cluster.telling.display.skip()
        fates = cluster.rows[(self._first - cluster.base) * SIZE + FATE::SIZE]
        rows, offset = cluster.rows, FATE - cluster.base * SIZE
        self._carried = [number for number in self._carried if rows[number * SIZE + offset] in (IN_FLIGHT, WAITING)] + [
            self._first + found.start() for found in UNSETTLED.finditer(fates)]
        self._first = cluster.next_event
        cluster.telling.values = []
        self._forget_ends()
        cluster.forget(min(self._carried[0] if self._carried else self._first, cluster.telling.hashed))

    def _messages(self, entries: list[tuple]) -> tuple[dict, dict]:
        seen, stride = len(entries), 1
        while self.at_most is not None and len(entries) > self.at_most:
            stride *= 2
            entries = [entry for entry in entries if entry[0] % stride == 0]
        bodies = [self._cluster.bodies[entry[0] - self._cluster.base] for entry in entries]
        names = ("id", "sent_ns", "arrive_ns", "cause", "src", "dst", "kind", "fate")
        types = "dddd" + "HHHB"
        columns = {name: array(kind, [entry[place] for entry in entries])
                   for place, (name, kind) in enumerate(zip(names, types, strict=True))}
        columns["hue"] = array("i", [self.hue(m) for m in bodies] if self._cluster.facts.hue else [-1] * len(bodies))
        columns |= self._moments(entries)
        values = [[value if type(value) in SCALARS else plain(value, self.known) for value in m] for m in bodies]
        return ({"messages": columns, "bodies": values}, {"seen": seen, "kept": len(entries), "stride": stride})

    def _moments(self, entries: list[tuple]) -> dict:
        """Columns that few windows need: when a message came that had to wait or was taken from its way, and when
        one was lost, cut off or dropped. Without the column, or where it is NaN, that is when it arrives."""
        came, ends = self._cluster.came, self._cluster.ends
        found = {"came_ns": [came.get(entry[0], NAN) for entry in entries], "end_ns": [ends.get(entry[0], NAN) for entry in entries]}
        return {name: array("d", column) for name, column in found.items() if any(at_ns == at_ns for at_ns in column)}

    def _disks(self) -> list[dict]:
        """What got to the disks, or was lost with them, oldest first."""
        rows = []
        for node in self._cluster.ordered:
            for at_ns, before, values in node.disk.history:
                written = {name: to_json(edit(before.get(name), value), self.known) for name, value in (values or {}).items()
                           if name[0] != "_"}  # a keyframe has none of those either
                row = {"at_ns": at_ns, "node": node.id, "fields": {name: how["value"] for name, how in written.items() if "value" in how}}
                edits = {name: how["edit"] for name, how in written.items() if "edit" in how}
                rows.append(row | ({"edits": edits} if edits else {}) | ({"wiped": True} if values is None else {}))
            node.disk.history.clear()
        return sorted(rows, key=lambda row: row["at_ns"])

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
        return {
            "id": array("d", [entry[0] for entry in shown]), "set_ns": array("d", [entry[1] for entry in shown]),
            "due_ns": array("d", [entry[2] for entry in shown]), "cause": array("d", [entry[3] for entry in shown]),
            "node": array("H", [entry[5] for entry in shown]), "kind": array("H", [entry[6] for entry in shown]),
            "fate": array("B", [TIMER_FATES[entry[7]] for entry in shown]),
        }

    def _others(self, entries: list[tuple]) -> list[dict]:
        """Starts, Actions and what the engine did itself, for they are causes; `what` as in rows.py. Not for viewers."""
        ids = [node.id for node in self._cluster.ordered]
        return [{"event": entry[0], "at_ns": entry[2], "cause": entry[3], "node": "" if entry[5] == OUTSIDE else ids[entry[5]], "what": entry[8]}
                for entry in entries if entry[7] == DELIVERED and entry[8] not in (MESSAGE, TIMER)]

    def hue(self, m) -> int:
        """The owner of the ballot, or the term, that message `m` carries; -1 where it carries none."""
        for name in self._cluster.facts.hue:
            value = getattr(m, name, None)
            if value is not None:
                return hue_of(self._cluster, value)
        return -1

    def _sampled(self) -> dict:
        names = ("t_ns", "sent", "delivered", "lost", "in_flight", "ok", "failed", "unknown", "mean_ms", "p99_ms")
        types = "d" + "I" * 7 + "ff"
        gauges = tuple(self._cluster.facts.gauges)
        names = tuple(f"engine.{name}" if name in gauges else name for name in names)  # a gauge keeps its name, such as HDFS's "lost"
        columns = {name: array(kind, [one[place] for one in self._samples]) for place, (name, kind)
                   in enumerate(zip(names + gauges, types + "f" * len(gauges), strict=True))}
        self._samples = []
        return columns

    def unfinished(self) -> bytes:
        """The packed rows that the Trace has not hashed."""
        cluster = self._cluster
        return bytes(cluster.rows[(cluster.telling.hashed - cluster.base) * SIZE:])

    def columns(self, rows) -> dict[str, list]:
        """Packed rows as columns of JSON values: of messages only."""
        cluster = self._cluster
        ids, messages = [node.id for node in cluster.ordered], [kind.__name__ for kind in cluster.facts.messages]
        found = [row for row in ROW.iter_unpack(rows) if row[7] == MESSAGE]
        return {
            "sent_ns": [row[0] for row in found], "at_ns": [row[1] for row in found],
            "src": [ids[row[3]] if row[3] != OUTSIDE else None for row in found], "dst": [ids[row[4]] for row in found],
            "kind": [messages[row[5]] for row in found], "fate": [FATES[row[6]] for row in found],
        }


def hue_of(cluster, value) -> int:
    """A ballot's owner as its place among the nodes, or the number of a term."""
    owner = getattr(value, "node", None)
    if owner is not None:
        return cluster.nodes[owner].index if owner in cluster.nodes else -1
    return value if value.__class__ is int else -1
