"""The state of each node over time, from the segments of any of the three kernels. Times are in ms."""

from collections import Counter
from collections.abc import Iterator, Sequence
from operator import itemgetter

from simulator.course.rows import Request, RequestTime
from simulator.engine.simulation import Segment
from simulator.engine.tracing.field_diff import edited

Row = dict[str, object]
Change = tuple[float, str, Row]
"""Time, node, and the fields that change."""

LEVELS = ("busy", "waiting", "outside", "taken", "environments", "dead_letters", "pending")
"""The columns of an architecture's `levels` table that have a value for each instance."""


def states_by_node(segments: Sequence[Segment], attempts: Sequence[Request]) -> dict[str, list[Row]]:
    """A state has the node's fields, its `id`, `role` and `health`, and `at_ms`, the time from which it holds."""
    changes = _of_nodes(segments) if "nodes" in segments[0].keyframe else _of_servers(segments, attempts)
    by_node: dict[str, list[Row]] = {}
    for at_ms, node, fields in sorted(changes, key=itemgetter(0)):
        if node not in by_node:
            by_node[node] = [{"id": node, "at_ms": 0, **fields, "health": "absent"}]
        states = by_node[node]
        state = states[-1] | fields
        if state["at_ms"] == at_ms:
            states[-1] = state
        elif state != states[-1]:
            state["at_ms"] = at_ms
            states.append(state)
    return by_node


def _of_nodes(segments: Sequence[Segment]) -> Iterator[Change]:
    fields: dict[str, Row] = {}
    for segment in segments:
        tables = segment.tables
        present = [(segment.from_ns, node) for node in segment.keyframe["nodes"]]
        for at_ns, node in present + [(row["at_ns"], row["node"]) for row in tables["joined"]]:
            if node["id"] not in fields:
                fields[node["id"]] = (dict.fromkeys(LEVELS, 0) if "levels" in tables else {}) | node["fields"]
                yield at_ns / 1e6, node["id"], fields[node["id"]] | {"role": node["role"], "health": node["state"]}
        for row in tables["changes"]:
            known, name = fields[row["node"]], row["field"]
            known[name] = row["value"] if "value" in row else edited(known[name], row["edit"])
            yield row["at_ns"] / 1e6, row["node"], {name: known[name]}
        for row in tables["health"]:
            yield row["at_ns"] / 1e6, row["node"], {"health": row["state"]}
        if "levels" in tables:
            levels = zip(*(tables["levels"][name].tolist() for name in LEVELS), strict=True)
            instants = ((t_ns, node) for t_ns in tables["samples"]["t_ns"].tolist() for node in fields)
            for (t_ns, node), values in zip(instants, levels, strict=True):
                yield t_ns / 1e6, node, dict(zip(LEVELS, values, strict=True))


def _of_servers(segments: Sequence[Segment], attempts: Sequence[Request]) -> Iterator[Change]:
    last = segments[-1]
    count = max([len(last.keyframe["servers"]), *(row["server"] + 1 for row in last.tables["changes"])])
    idle: Row = {"role": "server", "health": "absent", "slow": 1, "known_down": False, "queued": 0, "busy": 0, "in_flight": 0}
    yield from ((0, f"server-{index}", idle) for index in range(count))
    yield from ((0, server["id"], {"health": server["state"]}) for server in segments[0].keyframe["servers"])
    yield from ((0, node["id"], {"role": "balancer", "health": node["state"]}) for node in segments[0].keyframe["balancers"])
    for segment in segments:
        for row in segment.tables["changes"]:
            yield (
                row["at_ns"] / 1e6,
                f"server-{row['server']}",
                {"health": row["state"], "slow": row["slow"], "known_down": row["known_down"]},
            )
        for row in segment.tables["balancer_changes"]:
            yield row["at_ns"] / 1e6, f"balancer-{row['balancer']}", {"health": row["state"]}
    yield from _counts(attempts, "queued", "at_server_ms", ("start_ms", "depart_ms", "back_ms"))
    yield from _counts(attempts, "busy", "start_ms", ("depart_ms", "back_ms"))
    yield from _counts(attempts, "in_flight", "at_balancer_ms", ("back_ms",))


def _counts(attempts: Sequence[Request], field: str, enters: RequestTime, leaves: Sequence[RequestTime]) -> Iterator[Change]:
    """The number of each server's attempts that have reached the time `enters` and none of `leaves`."""
    steps: Counter[tuple[float, str]] = Counter()
    for attempt in attempts:
        server, entered_ms = attempt["server"], attempt[enters]
        if server is None or entered_ms is None:
            continue
        steps[entered_ms, server] += 1
        reached_ms = [at_ms for name in leaves if (at_ms := attempt[name]) is not None]
        if reached_ms:
            steps[reached_ms[0], server] -= 1
    counts: Counter[str] = Counter()
    for (at_ms, server), step in sorted(steps.items()):
        counts[server] += step
        yield at_ms, server, {field: counts[server]}
