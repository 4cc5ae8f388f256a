"""One simulated run, as the tables and functions that a lesson's expressions read. All times are in ms."""

from bisect import bisect_right
from collections.abc import Mapping
from functools import cached_property
from itertools import pairwise
from math import isnan
from operator import itemgetter

from simulator.course.expressions import MAX_ITEMS, Functions, unknown
from simulator.course.node_states import Row, states_by_node
from simulator.course.rows import REQUEST_TIMES, BlockedLinks, Message, Request
from simulator.course.shard_hashes import ShardHashes, shard_hashes
from simulator.engine.rows import FATES, OUTSIDE
from simulator.engine.words import N_
from simulator.judges.consistency.history import of_rows
from simulator.judges.consistency.judging import judge
from simulator.scenarios.document import parse
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.play import prepare

MAX_EVENTS = 200_000
TABLES = ("config", "summary", "end_ms", "nodes", "requests", "messages", "operations", "samples", "actions", "notes", "violations")
REQUEST_COLUMNS = [name.replace("_ms", "_ns") for name in REQUEST_TIMES]


class RunData:
    """Simulates a scenario, given as JSON. Each of TABLES is an attribute. Raises Mistake."""

    def __init__(self, scenario: str) -> None:
        self.document = parse(scenario)
        self.is_traffic = self.document.facts.kernel == "traffic"
        playing = prepare(self.document)
        playing.batched = True
        requests = playing.watch("requests") if self.is_traffic else list  # segments hold only a sample, in single precision

        def check_budget() -> None:
            if playing.events > MAX_EVENTS:
                message = N_("A lesson's run has at most {limit} events. Shorten it or reduce its load.")
                raise Mistake("duration_s", Phrase(message, limit=f"{MAX_EVENTS:,}"))

        self._segments = list(playing.segments(lived=check_budget))
        if playing.skipped:
            action, reason = playing.skipped[0]
            message = N_("The action {kind} at {at_ms} ms was refused: {reason}")
            raise Mistake("actions", Phrase(message, kind=action.kind, at_ms=f"{action.at_ns / 1e6:g}", reason=reason))
        self.config, self.summary, self.end_ms = self.document.config, playing.summary(), self.document.duration_ns / 1e6
        self._request_blocks = requests()
        self._rows: dict[str, list[Row]] = {}
        self.actions, self.notes, self.violations = self.rows("actions"), self.rows("notes"), self.rows("breaches")
        playing.close()

    def functions(self) -> Functions:
        """The functions that read this run."""
        return {
            "state": self.state,
            "history": self.history,
            "metric": self.metric,
            "satisfies": self.satisfies,
            "series": self.series,
            "shard_hashes": lambda: self._shard_hashes,
            "total": self.total,
            "per_second": self.per_second,
        }

    def rows(self, table: str) -> list[Row]:
        """A table that segments store by row."""
        if table not in self._rows:
            self._rows[table] = [_in_ms(row) for segment in self._segments for row in segment.tables.get(table, ())]
        return self._rows[table]

    @cached_property
    def _states(self) -> dict[str, list[Row]]:
        return states_by_node(self._segments, self.requests if self.is_traffic else [])

    @property
    def nodes(self) -> list[str]:
        """The ids of all nodes, including those that join later."""
        return list(self._states)

    @cached_property
    def requests(self) -> list[Request]:
        """A load balancer's requests, numbered from 1."""
        if not self.is_traffic:
            raise Mistake("", N_("Only the system load_balancer has requests. Use operations or messages."))
        found = []
        for columns in self._request_blocks:
            for index in range(len(columns["k"])):
                times_ms = [_ns_to_ms(columns[name][index]) for name in REQUEST_COLUMNS]
                sent, at_balancer, at_server, start, depart, back, done = times_ms
                request = Request(
                    number=columns["k"][index] + 1,
                    kind=columns["class"][index],
                    source=columns["source"][index],
                    attempt=columns["attempt"][index],
                    balancer=columns["balancer"][index],
                    server=columns["server"][index],
                    outcome=columns["outcome"][index],
                    response=columns["response"][index],
                    sent_ms=sent,
                    at_balancer_ms=at_balancer,
                    at_server_ms=at_server,
                    start_ms=start,
                    depart_ms=depart,
                    back_ms=back,
                    done_ms=done,
                    latency_ms=_elapsed(sent, done),
                    queued_ms=_elapsed(at_server, start),
                    service_ms=_elapsed(start, depart),
                )
                found.append(request)
        return sorted(found, key=itemgetter("number"))

    @cached_property
    def messages(self) -> list[Message]:
        """Every message, in the order of sending."""
        self._require_complete("messages")
        kinds = self.document.facts.actors.messages
        nodes = dict(enumerate(self.nodes)) | {OUTSIDE: ""}
        found: dict[int, Message] = {}  # a message that spans segments is in each, and the last has its fate
        for segment in self._segments:
            columns = [segment.tables["messages"][name].tolist() for name in ("id", "sent_ns", "arrive_ns", "src", "dst", "kind", "fate")]
            for number, sent_ns, arrive_ns, src, dst, kind, fate, body in zip(*columns, segment.tables["bodies"], strict=True):
                found[number] = Message(
                    id=int(number),
                    sent_ms=sent_ns / 1e6,
                    arrive_ms=arrive_ns / 1e6,
                    src=nodes[src],
                    dst=nodes[dst],
                    kind=kinds[kind].__name__,
                    fate=FATES[fate],
                    body=dict(zip(kinds[kind]._fields, body, strict=False)),
                )
        return sorted(found.values(), key=itemgetter("sent_ms", "id"))

    @cached_property
    def blocked_links(self) -> list[BlockedLinks]:
        """The blocked links after each change of the network."""
        changes = (row for segment in self._segments for row in segment.tables.get("network", ()))
        return [BlockedLinks(row["at_ns"] / 1e6, row["cut"]) for row in changes]

    @cached_property
    def operations(self) -> list[Row]:
        """The clients' operations, in the order of invocation."""
        operations = [_in_ms(row) for row in self._operations]
        for operation in operations:
            match operation:
                case {"invoked_ms": float(invoked_ms), "completed_ms": float(completed_ms)}:
                    operation["latency_ms"] = _elapsed(invoked_ms, completed_ms)
                case _:  # still open at the end of the run
                    operation["latency_ms"] = None
        return operations

    @cached_property
    def samples(self) -> list[dict[str, float | None]]:
        """The time series behind the stage's charts."""
        rows = []
        for columns in self._sample_columns:
            for values in zip(*columns.values(), strict=True):
                rows.append({name: None if _is_nan(value) else value for name, value in zip(columns, values, strict=True)})
        return rows

    def history(self, node: str) -> list[Row]:
        """Every state of a node, oldest first."""
        if node not in self._states:
            raise unknown(N_("Unknown node {name}."), str(node), self._states)
        return self._states[node]

    def state(self, node: str, at_ms: float = float("inf")) -> Row:
        """A node's state after all events up to `at_ms`."""
        states = self.history(node)
        return states[max(bisect_right(states, at_ms, key=itemgetter("at_ms")) - 1, 0)]

    def metric(self, key: str) -> object:
        """One of the system's own metrics."""
        metrics = {row["key"]: row["value"] for row in self.summary.get("metrics", ())}
        if key not in metrics:
            raise unknown(N_("Unknown metric {name}."), key, metrics)
        return metrics[key]

    def satisfies(self, model: str) -> bool:
        """Whether the history satisfies a consistency model."""
        if model not in self._verdicts:
            raise unknown(N_("Unknown consistency model {name}."), model, self._verdicts)
        if self._verdicts[model] not in ("yes", "no"):
            raise Mistake("", Phrase(N_("The checker cannot decide whether this history satisfies {model}."), model=model))
        return self._verdicts[model] == "yes"

    def series(self, column: str) -> list[list[float]]:
        """[time, value] for each sample in which the column has a value."""
        if column not in self._sample_columns[0]:
            raise unknown(N_("Unknown column {name}."), column, self._sample_columns[0])
        points = (point for columns in self._sample_columns for point in zip(columns["t_ms"], columns[column], strict=True))
        return [[t_ms, value] for t_ms, value in points if not _is_nan(value)]

    def total(self, column: str, from_ms: float = 0, until_ms: float = float("inf")) -> float:
        """The sum of a column of counts, over the samples that end in the window."""
        return sum(value for t_ms, value in self.series(column) if from_ms < t_ms <= until_ms)

    def per_second(self, column: str, window_ms: float = 1000) -> list[list[float]]:
        """[end, rate] for each complete window of a column of counts."""
        points = self.series(column)
        width = round(window_ms / points[0][0], 6)
        if width % 1 or not 1 <= width <= MAX_ITEMS:
            message = N_("The window of per_second must be a multiple of this run's sampling interval, {interval} ms.")
            raise Mistake("", Phrase(message, interval=f"{points[0][0]:g}"))
        windows = (points[start:end] for start, end in pairwise(range(0, len(points) + 1, int(width))))
        return [[window[-1][0], sum(value for _t_ms, value in window) * 1000 / window_ms] for window in windows]

    @cached_property
    def _sample_columns(self) -> list[dict[str, list[float]]]:
        """Those of each segment, with NaN where a sample has no value."""
        tables = []
        for segment in self._segments:
            columns: dict[str, list[float]] = {}
            for name, column in segment.tables["samples"].items():
                values: list[float] = column.tolist()
                columns[_name_in_ms(name)] = [value / 1e6 for value in values] if name.endswith("_ns") else values
            tables.append(columns)
        return tables

    @cached_property
    def _operations(self) -> list[Row]:
        self._require_complete("operations")
        found = {row["id"]: row for segment in self._segments for row in segment.tables["operations"]}
        if "levels" in self._segments[0].tables and len(found) < self.total("ok") + self.total("failed"):
            raise _sampled("operations")
        return [found[number] for number in sorted(found)]

    @cached_property
    def _shard_hashes(self) -> ShardHashes:
        design = self.config.get("design", {})
        if design.get("name") != "hashed":
            raise Mistake("", N_("shard_hashes needs the system sharded_files with the design hashed."))
        nodes = [node for node in self.nodes if self.state(node)["role"] == "data_node"]
        return shard_hashes(design["shards"], nodes, design["placement"].get("points", 1))

    @cached_property
    def _verdicts(self) -> dict[str, str]:
        return {verdict.model: verdict.verdict for verdict in judge(of_rows(self._operations))}

    def _require_complete(self, table: str) -> None:
        if self.is_traffic:
            raise Mistake("", Phrase(N_("The system load_balancer has no {table}. Use requests."), table=table))
        if any(segment.tables["meta"]["messages"]["stride"] > 1 for segment in self._segments):
            raise _sampled(table)


def _sampled(table: str) -> Mistake:
    message = N_("This run keeps only a sample of its {table}, so counts would be wrong. Reduce its load, or use samples.")
    return Mistake("", Phrase(message, table=table))


def _in_ms(row: Mapping[str, object]) -> Row:
    """`row` with its times in ms, and None for NaN."""
    converted: Row = {}
    for name, value in row.items():
        if name.endswith("_ns") and isinstance(value, int | float):
            converted[_name_in_ms(name)] = value / 1e6
        else:
            converted[_name_in_ms(name)] = None if _is_nan(value) else value
    return converted


def _name_in_ms(name: str) -> str:
    return f"{name.removesuffix('_ns')}_ms" if name.endswith("_ns") else name


def _ns_to_ms(time_ns: int | None) -> float | None:
    return None if time_ns is None else time_ns / 1e6


def _is_nan(value: object) -> bool:
    return isinstance(value, float) and isnan(value)


def _elapsed(start_ms: float | None, end_ms: float | None) -> float | None:
    """Rounded to whole ns, so that a claim can compare durations with ==."""
    return None if start_ms is None or end_ms is None else round(end_ms - start_ms, 6)
