"""What the viewer gets to see of a run: the messages of each window, requests of clients, and how the instances stand at even times."""

from collections.abc import Callable
from typing import Any

import numpy as np

from simulator.engine.clock import MS, NEVER
from simulator.engine.rows import CUT, DELIVERED, IN_FLIGHT, LOST
from simulator.engine.telling import wiring
from simulator.systems.architecture.kernel import layout as at
from simulator.systems.architecture.kernel.layout import Array
from simulator.systems.architecture.queues import pending
from simulator.systems.architecture.recent import Recent
from simulator.systems.architecture.run import Run
from simulator.systems.architecture.waiting import Waiting, waiting

MESSAGES_AT_MOST, REQUESTS_AT_MOST = 800, 50
"""Of a Segment; beyond that only every second, fourth, ... request is told, with all its calls."""
PLACE = {name: place for place, name in enumerate(at.KEPT)}
CALL, ANSWER = range(2)
"""kind of a message."""
OUT, BACK = ("sent", "arrived", "out", "out_cause", "parent", "node"), ("left", "done", "back", "back_cause", "node", "parent")
"""Of a message with a call, and of one with its answer: when it was sent and came, its number and cause, from whom and to whom."""
NOTHING = np.zeros(0, np.int64)
TIMERS = (("id", "f8"), ("set_ns", "f8"), ("due_ns", "f8"), ("cause", "f8"), ("node", "u2"), ("kind", "u2"), ("fate", "u1"),
          ("end_ns", "f8"))
"""None is told."""
FATES = {at.CUT: CUT, at.DROPPED: LOST}
LEVELS = ("busy", "waiting", "outside", "taken", "environments", "dead_letters", "pending")
TABLES = ("health", "network", "notes", "actions", "breaches", "reached", "joined")


class Recording:
    """Takes the calls that are over and samples of the state; gives tables."""

    def __init__(self, run: Run, cut: Any) -> None:
        self._run, self._cut = run, cut
        self.next_ns = min(cut.sample_ns, cut.duration_ns)
        self.at_most = MESSAGES_AT_MOST
        self._from_ns = 0
        self._rows: list[Array] = []
        self._latencies: list[Array] = []
        self._samples: list[tuple[float, ...]] = []
        self._levels: list[Array] = []
        self._blame: list[Array] = []
        self._before, self.recent = self._counts(), Recent(run)
        clients = [number for number, part in enumerate(run.config.parts) if part.kind == "clients"]
        self._clients = [int(run.state.parts["first"][number]) for number in clients]

    # Taking

    def drain(self) -> None:
        """Take the calls that are over out of the kernel: into the digest and for the viewer."""
        state = self._run.state
        count = int(state.cells["rows"][0])
        if count:
            rows = state.finished[:count].copy()
            state.cells["rows"] = 0
            self._run.trace.block("calls", rows, count)
            self._rows.append(rows)
            answered = _requests(rows[rows[:, PLACE["outcome"]] == at.OK])
            self._latencies.append(answered[:, PLACE["done"]] - answered[:, PLACE["sent"]])

    def sample(self, who_waits: Callable[[], Waiting]) -> None:
        """Note how things stand at next_ns, unless the run has no viewer."""
        if self._run.keep:
            self.recent.sample(who_waits())
            self._note(who_waits())
        self.next_ns = min(self.next_ns + self._cut.sample_ns, self._cut.duration_ns) if self.next_ns < self._cut.duration_ns else NEVER

    def _note(self, there: Waiting) -> None:
        self.drain()
        state, now = self._run.state, self._counts()
        spent = now - self._before
        ended, self._latencies = np.concatenate([NOTHING, *self._latencies]), []
        self._samples.append((self.next_ns, *spent[:3].tolist(), int(now[0] - now[1] - now[2]), *spent[3:5].tolist(), 0,
                              *spent[5:].tolist(), *_latency(ended),
                              *[measure(self._run.cluster) for _title, _unit, measure in self._run.facts.gauges.values()]))
        nodes, queued, environments = state.nodes, there.length - there.threads, np.zeros(len(state.nodes), np.int64)
        queued[self._clients], environments[nodes["pool"] >= 0] = state.clients["waiting"], state.pools["started"]
        taken = np.where(nodes["threads"] < 0, 0, nodes["threads"] - nodes["idle"])
        unfinished = nodes["accepted"] - nodes["processed"] - nodes["refused"] - nodes["lost"]
        self._levels.append(np.array([_busy(state), queued, there.threads, taken, environments, nodes["refused"], unfinished]))
        self._blame.append(state.blame.copy())
        self._before = now

    def _counts(self) -> Array:
        """(messages sent, delivered and lost, requests answered and failed; the same of non-hostile clients, with the warm-up)."""
        outcomes, totals = self._run.state.outcomes.sum(axis=0), message_totals(self._run.state)
        messages = totals["sent"], totals["delivered"], totals["lost"] + totals["cut"]
        clients = self._run.state.clients
        honest = [clients[name][clients["hostile"] == 0].sum() for name in ("answered", "failed")]
        return np.array([*messages, outcomes[at.OK], outcomes[at.OK + 1:].sum(), *honest], np.int64)

    def live(self) -> Array:
        """The calls that are not over, as the kernel writes them down."""
        tasks = self._run.state.tasks
        there = tasks[(tasks["id"] >= 0) & (tasks["frame_id"] == tasks["id"]) & (tasks["sent"] >= 0)
                      & (tasks["link"] >= -1) & (tasks["out"] >= 0)]
        rows = np.stack([there[name] for name in at.KEPT], axis=1) if len(there) else np.zeros((0, len(at.KEPT)), np.int64)
        rows[:, PLACE["parent"]] = np.where(there["parent"] >= 0, there["caller"], -1)
        return rows

    # Giving

    def keyframe(self) -> dict[str, Any]:
        """The visible state, complete, as JSON."""
        run = self._run
        nodes, there = run.state.nodes, waiting(run.state)
        fields = zip(_busy(run.state).tolist(), nodes["cores"].tolist(), there.length.tolist(),
                     run.state.in_flight.sum(axis=0).tolist(), nodes["done"].tolist(), nodes["failed"].tolist(), strict=True)
        return {"nodes": [{
            "id": node.id, "role": node.role, "state": node.state, "slow_ms": 0.0, "skew_ms": 0.0, "drift_ppm": 0.0, "fsync_ms": 0.0,
            "durable": {},
            "fields": self._fields(node.index, busy, cores, queued, calls, done, failed),
        } for node, (busy, cores, queued, calls, done, failed) in zip(run.cluster.ordered, fields, strict=True)],
            **wiring(run.cluster), "totals": message_totals(run.state), "open": []}

    def _fields(self, n: int, busy: int, cores: int, queued: int, calls: int, done: int, failed: int) -> dict[str, Any]:
        run = self._run
        part = run.config.parts[int(run.state.nodes["part"][n])]
        asks = [target for source, target in run.program.links if source == part.name]
        if part.kind == "clients":
            return {"kind": part.kind, "asks": asks, "waiting": int(run.state.clients["waiting"][self._clients.index(n)])}
        found = {"kind": part.kind, "asks": asks, "busy": busy, "cores": cores, "waiting": queued, "calls": calls,
                 "answered": done - failed,
                 "failed": failed}
        stretch = float(run.state.nodes["stretch"][n]) * getattr(part, "speed", 1.0)
        if stretch != 1.0:
            found["slower"] = stretch
        if run.state.nodes["threads"][n] >= 0:
            node = run.state.nodes[n]
            found["taken"], found["threads"] = int(node["threads"] - node["idle"]), int(node["threads"])
        if part.kind == "function":
            pool = run.state.pools[int(run.state.nodes["pool"][n])]
            found |= {"environments": int(pool["started"]), "idle": int(pool["resting"]), "refused": int(pool["refused"]),
                      "limit": int(pool["limit"])}
        if part.kind == "queue":
            found["dead_letters"], found["pending"] = int(run.state.nodes["refused"][n]), pending(run.state.nodes[n:n + 1])
        if part.kind == "store":
            found["leads"] = int(run.state.parts["leader"][int(run.state.nodes["part"][n])]) == n
        if part.kind == "cache":
            shelf = run.state.shelves[int(run.state.nodes["shelf"][n])]
            found |= {"hits": int(shelf["hits"]), "misses": int(shelf["misses"]), "kept": int(shelf["held"])}
        return found

    def tables(self, rows: dict[str, Any], wanted: bool) -> dict[str, Any]:
        """The tables of the window that ends now; the next window begins."""
        self.drain()
        found = np.concatenate([*self._rows, self.live()]) if wanted else None
        self._rows = []
        samples, self._samples = self._samples, []
        levels, self._levels = self._levels, []
        blame, self._blame = self._blame, []
        recent = self.recent.take()
        from_ns, self._from_ns = self._from_ns, self._run.now_ns
        if found is None:
            return {}
        messages, bodies, stride, seen = self._messages(found, from_ns)
        made = {"messages": messages, "bodies": bodies, "timers": {name: np.zeros(0, kind) for name, kind in TIMERS},
            "samples": _sampled(samples, tuple(self._run.facts.gauges)), "levels": _leveled(levels, blame) | recent,
            "operations": self._operations(found, stride), "changes": [], "disk": [], "writes": [],
            "meta": {"messages": {"seen": seen, "kept": len(bodies), "stride": stride}}}
        return made | {name: rows.get(name, []) for name in TABLES}

    def _messages(self, calls: Array, from_ns: int) -> tuple[dict[str, Array], list[list[Any]], int, int]:
        """(columns, what each says, every how many-th request is told, how many there were)."""
        calls = calls[calls[:, PLACE["link"]] >= 0]
        request, stride = self._turns(calls), 1
        told = [_told(calls, *way, from_ns) for way in (OUT, BACK)]
        count = told[0].astype(np.int64) + told[1]
        while self.at_most is not None and stride <= request.max(initial=0) and int(count[request % stride == 0].sum()) > self.at_most:
            stride *= 2
        chosen = request % stride == 0
        calls, (out, back) = calls[chosen], [_ways(calls[chosen], *way) for way in (OUT, BACK)]
        whole = np.concatenate([
            np.column_stack([out, np.full(len(out), CALL), calls[:, [PLACE[name] for name in ("request", "endpoint", "attempt")]]]),
            np.column_stack([back, np.full(len(back), ANSWER), calls[:, [PLACE[name] for name in ("request", "outcome", "attempt")]]])])
        there = whole[np.concatenate([way[chosen] for way in told])]
        there = there[np.argsort(there[:, 0], kind="stable")]
        columns = {"id": there[:, 0].astype("f8"), "sent_ns": there[:, 1].astype("f8"), "arrive_ns": there[:, 2].astype("f8"),
                   "cause": there[:, 3].astype("f8"), "src": there[:, 4].astype("u2"), "dst": there[:, 5].astype("u2"),
                   "kind": there[:, 7].astype("u2"), "fate": there[:, 6].astype("u1"), "hue": np.full(len(there), -1, "i4")}
        names = [name for _part, name in self._run.program.endpoints]
        bodies = [[request, names[about] if kind == CALL else at.OUTCOMES[about], attempt + 1]
                  for kind, request, about, attempt in there[:, 7:11].tolist()]
        return columns, bodies, stride, int(count.sum())

    def _turns(self, calls: Array) -> Array:
        """The place of each call's request among those of its clients. By the request's own number some clients would never be told."""
        return calls[:, PLACE["request"]] // len(self._clients)

    def _operations(self, calls: Array, stride: int) -> list[dict[str, Any]]:
        """Requests of clients, the first ones of those that are told."""
        mine = _requests(calls)
        mine = mine[self._turns(mine) % stride == 0][:REQUESTS_AT_MOST]
        names, nodes = self._run.program.asked, self._run.cluster.ordered
        return [{
            "id": row[PLACE["request"]], "client": nodes[row[PLACE["node"]]].id, "f": names[row[PLACE["ask"]]], "key": None, "value": None,
            "invoked_ns": row[PLACE["sent"]], "completed_ns": row[PLACE["done"]] if row[PLACE["outcome"]] else None,
            "outcome": None if not row[PLACE["outcome"]] else "ok" if row[PLACE["outcome"]] == at.OK else "fail",
            "result": None if row[PLACE["outcome"]] <= at.OK else at.OUTCOMES[row[PLACE["outcome"]]],
        } for row in mine.tolist()]

    def columns(self, rows: Array) -> dict[str, list[Any]]:
        """Calls as columns of JSON values; a time that was not reached is None."""
        endpoints, nodes = [f"{part}.{name}" for part, name in self._run.program.endpoints], [node.id for node in self._run.cluster.ordered]
        times = {f"{name}_ns": [None if at_ns < 0 else at_ns for at_ns in rows[:, PLACE[name]].tolist()] for name in ("sent", "arrived",
            "began", "left", "done")}
        return {"request": rows[:, PLACE["request"]].tolist(),
                "caller": [nodes[n] if n >= 0 else None for n in rows[:, PLACE["parent"]].tolist()],
                "instance": [nodes[n] if n >= 0 else None for n in rows[:, PLACE["node"]].tolist()],
                "endpoint": [endpoints[n] for n in rows[:, PLACE["endpoint"]].tolist()], "attempt": (rows[:,
                    PLACE["attempt"]] + 1).tolist(),
                "outcome": [at.OUTCOMES[n] for n in rows[:, PLACE["outcome"]].tolist()], **times}


def message_totals(state: at.State) -> dict[str, int]:
    """Calls and answers so far, by their fate. One that will not arrive is under way until it would have."""
    cells = state.cells[0]
    totals = {name: int(cells[name]) for name in ("sent", "delivered", "lost", "cut")} | {"down": 0, "dropped": 0}
    if totals["lost"] or totals["cut"]:
        doomed = state.tasks[state.tasks["stage"] == at.LOST]
        fates = np.minimum(doomed["arrived"], doomed["done"])[doomed["due"] > cells["now"]].tolist()
        totals["lost"] -= fates.count(at.DROPPED)
        totals["cut"] -= fates.count(at.CUT)
    return totals


def _busy(state: at.State) -> Array:
    """int64[n]: busy cores; of a function, busy environments."""
    nodes = state.nodes
    found: Array = (nodes["cores"] - nodes["free"]) * (nodes["state"] == at.UP)
    found[nodes["pool"] >= 0] = state.pools["busy"]
    return found


def _requests(calls: Array) -> Array:
    """Those of clients."""
    return calls[(calls[:, PLACE["link"]] < 0) & (calls[:, PLACE["ask"]] >= 0)]


def _told(calls: Array, sent: str, came: str, _number: str, _cause: str, src: str, dst: str, from_ns: int) -> Array:
    """Whether the messages one way were sent at all, and came, or would have come, after from_ns."""
    arrives = calls[:, PLACE[came]]
    later = (np.where(arrives >= 0, arrives, calls[:, PLACE["due"]]) > from_ns) | (arrives == -1) | (from_ns == 0)
    return later & (calls[:, PLACE[sent]] >= 0) & (calls[:, PLACE[src]] >= 0) & (calls[:, PLACE[dst]] >= 0)


def _ways(calls: Array, sent: str, came: str, number: str, cause: str, src: str, dst: str) -> Array:
    """(number, sent, arrives, cause, src, dst, fate) of the messages one way."""
    arrives = calls[:, PLACE[came]]
    fate = np.where(arrives >= 0, DELIVERED, np.where(arrives == at.CUT, CUT, np.where(arrives == at.DROPPED, LOST, IN_FLIGHT)))
    return np.column_stack([calls[:, PLACE[number]], calls[:, PLACE[sent]], np.where(arrives >= 0, arrives, calls[:, PLACE["due"]]),
                            calls[:, PLACE[cause]], calls[:, PLACE[src]], calls[:, PLACE[dst]], fate])


def _latency(latencies: Array) -> tuple[float, float]:
    """(mean, p99) in ms."""
    if not len(latencies):
        return float("nan"), float("nan")
    rank = -(-len(latencies) * 99 // 100) - 1
    return float(latencies.mean()) / MS, float(np.partition(latencies, rank)[rank]) / MS


def _sampled(samples: list[tuple[float, ...]], gauges: tuple[str, ...]) -> dict[str, Array]:
    names = ("t_ns", "sent", "delivered", "lost", "in_flight", "ok", "failed", "unknown", "honest_ok", "honest_failed", "mean_ms", "p99_ms",
             *gauges)
    whole = np.array(samples, "f8").reshape(-1, len(names))
    return {name: whole[:, place].astype("f8" if place == 0 else "f4" if place > 9 else "u4") for place, name in enumerate(names)}


def _leveled(levels: list[Array], blame: list[Array]) -> dict[str, Array]:
    """How each instance stood at each sample, row by row, and what the time of all requests so far went on: by part, SPENT columns each."""
    whole = np.array(levels, np.int64).reshape(len(levels), len(LEVELS), -1)
    found = {name: whole[:, place].astype("u4").reshape(-1) for place, name in enumerate(LEVELS)}
    return found | {"blame_ms": (np.array(blame, "f8") / MS).astype("f4").reshape(-1)}
