"""A naive reader of stored segments: rebuilds the state at a given time and recomputes the stage's quantities from it, without reading any
gauge.
"""

from collections import Counter
from functools import lru_cache
from math import isnan

from simulator.stage.codec import unpack

RUNNING = ("up", "paused")
THERE = (*RUNNING, "down")
IN_FLIGHT, WAITING = 0, 6
FLOAT32 = 2**-23
"""Relative rounding error of offsets: a request ended by a crash may appear to last slightly longer."""
unpacked = lru_cache(maxsize=8)(unpack)


def segment_at(run: dict, payloads: list[bytes], t_ns: float) -> dict:
    """The segment that contains `t_ns`."""
    return unpacked(payloads[min(int(t_ns // run["window_ns"]), len(payloads) - 1)])


def nodes_at(segment: dict, t_ns: float) -> list[dict]:
    """Each node's fields, and its "id", "role" and "state"."""
    rows = {name: [row for row in segment["tables"][name] if row["at_ns"] <= t_ns] for name in ("joined", "health", "changes")}
    pictures = [*segment["keyframe"]["nodes"], *[row["node"] for row in rows["joined"]]]
    nodes = {node["id"]: node["fields"] | {name: node[name] for name in ("id", "role", "state")} for node in pictures}
    for row in rows["health"]:
        nodes[row["node"]]["state"] = row["state"]
    for row in rows["changes"]:
        nodes[row["node"]][row["field"]] = row["value"]
    return list(nodes.values())


def recount(run: dict, payloads: list[bytes], t_ns: float) -> dict[str, float]:
    """The quantities that the rows determine, by the name of their gauge where they have one."""
    segment = segment_at(run, payloads, t_ns)
    if run["system"] == "load_balancer":
        return _at_servers(segment, t_ns)
    nodes = nodes_at(segment, t_ns)
    counts = {"nodes_up": sum(node["state"] == "up" for node in nodes)}
    if segment["meta"]["messages"]["stride"] == 1:
        counts["in_flight"] = _in_flight(segment["tables"]["messages"], t_ns)
    if run["system"] == "architecture":
        return counts | _levels(run, payloads, nodes, t_ns)
    counts["in_progress"] = sum(
        row["invoked_ns"] <= t_ns and (row["completed_ns"] is None or row["completed_ns"] > t_ns) for row in segment["tables"]["operations"]
    )
    return counts | OWN[run["system"]](nodes, run["config"], t_ns)


def _in_flight(messages: dict, t_ns: float) -> int:
    ends = messages.get("end_ns", messages["arrive_ns"])
    return sum(
        sent <= t_ns and (fate in (IN_FLIGHT, WAITING) or t_ns < (arrives if isnan(end) else end))
        for sent, arrives, end, fate in zip(
            messages["sent_ns"].tolist(), messages["arrive_ns"].tolist(), ends.tolist(), messages["fate"].tolist(), strict=True
        )
    )


def _at_servers(segment: dict, t_ns: float) -> dict[str, float]:
    if segment["meta"]["requests"]["stride"] > 1:
        return {}
    slots = [server["slots"] for server in segment["keyframe"]["servers"]]
    present, started = Counter(), Counter()
    for table in (segment["tables"]["requests"], segment["tables"]["attempts"]):
        columns = [table[name].tolist() for name in ("server", "sent_ns", "at_server", "start", "depart")]
        for server, sent, arrived, start, left in zip(*columns, strict=True):
            if sent + arrived <= t_ns and not sent + left * (1 - FLOAT32) <= t_ns:
                present[server] += 1
                started[server] += sent + start <= t_ns
    busy = sum(min(count, slots[server]) if server < len(slots) else count for server, count in started.items())
    return {"queued": present.total() - busy, "busy": busy}


def _levels(run: dict, payloads: list[bytes], nodes: list[dict], t_ns: float) -> dict[str, float]:
    """An architecture records its instances only at sample times, so use the latest sample."""
    sampled_ns = t_ns if t_ns == run["duration_ns"] else t_ns // run["sample_ns"] * run["sample_ns"]
    if not sampled_ns:
        return {}
    tables = segment_at(run, payloads, sampled_ns - 1)["tables"]
    first = tables["samples"]["t_ns"].tolist().index(sampled_ns) * len(nodes)
    queued = [int(tables["levels"]["waiting"][first + place] + tables["levels"]["outside"][first + place]) for place in range(len(nodes))]
    at_clients = sum(count for count, node in zip(queued, nodes, strict=True) if node["kind"] == "clients")
    return {"in_progress": at_clients, "waiting": sum(queued) - at_clients}


def _of(nodes: list[dict], role: str, states: tuple[str, ...] = THERE) -> list[dict]:
    return [node for node in nodes if node["role"] == role and node["state"] in states]


def _spread(values: list[int]) -> int:
    return max(values, default=0) - min(values, default=0)


def _raft(nodes, _config, _t_ns):
    servers = _of(nodes, "server", THERE)
    return {
        "leaders": sum(server["standing"] == "leader" for server in _of(nodes, "server", RUNNING)),
        "term": max(server["term"] for server in servers),
        "lag": _spread([server["last_applied"] for server in servers]),
    }


def _multi_paxos(nodes, _config, _t_ns):
    return {
        "leaders": sum(server["phase"] == "leading" for server in _of(nodes, "server", RUNNING)),
        "behind": _spread([server["applied"] for server in _of(nodes, "server", THERE)]),
    }


def _two_phase_commit(nodes, _config, _t_ns):
    return {"in_doubt": sum(len(node["in_doubt"]) for node in _of(nodes, "participant"))}


def _store(nodes, config, _t_ns):
    stores, counts = [replica["store"] for replica in _of(nodes, "replica", RUNNING)], {"up": len(_of(nodes, "replica", ("up",)))}
    design = config["replication"]
    sharded = design["name"] == "transactions" or (design.get("n") or config["replicas"]) < config["replicas"]
    if len(stores) < 2 or sharded:
        return counts
    keys = {key for store in stores for key in store}
    return counts | {"divergent": sum(any(store.get(key) != stores[0].get(key) for store in stores) for key in keys)}


def _files(nodes, _config, _t_ns):
    active = [node for node in _of(nodes, "name_node", ("up",)) if node["active"]]
    if len(active) != 1:
        return {}
    counts = {"dead": list(active[0]["liveness"].values()).count("dead")}
    return counts | ({} if active[0]["safe_mode"] else {"under_replicated": active[0]["under_replicated"]})


def _log(nodes, config, _t_ns):
    """Requires exactly one active controller. Consumer lag also requires a running leader and exactly one consumer for each partition."""
    leading = [node for node in _of(nodes, "controller", ("up",)) if node["standing"] == "leader"]
    if len(leading) != 1 or not leading[0]["partitions"]:
        return {}
    partitions = leading[0]["partitions"]
    counts = {"offline": sum(partition["leader"] is None for partition in partitions.values())}
    brokers, lag, committed_lag = {node["id"]: node for node in _of(nodes, "broker", ("up",))}, 0, 0
    if config["consumers"]["protocol"] == "none":
        stored = [node["committed"] for node in nodes if node["id"].startswith("consumer")]
    else:
        stored = [node["offsets"].get("group-0", {}) for node in brokers.values() if "group-0" in node["groups"]]
    for name in [name for name in partitions if not name.startswith("__")]:
        leader = brokers.get(f"broker-{partitions[name]['leader']}")
        positions = [node["positions"][name] for node in _of(nodes, "consumer", RUNNING) if node["positions"].get(name, -1) >= 0]
        if not leader or leader["leads"].get(name) != partitions[name]["leader_epoch"] or len(positions) != 1:
            return counts
        if config["consumers"]["groups"] > 1 or leader.get("log_starts", {}).get(name, 0) > positions[0]:
            return counts
        lag += max(0, leader["high_watermarks"][name] - positions[0])
        committed = max([offsets[name] for offsets in stored if name in offsets], default=positions[0])
        committed_lag += max(0, leader["high_watermarks"][name] - committed)
    return counts | {"lag": lag} | ({"committed_lag": committed_lag} if stored else {})


def _edge(nodes, _config, t_ns):
    counts = {"connected": sum(device["connected"] for device in _of(nodes, "device", RUNNING))}
    heard = [made_ns for times in _of(nodes, "region")[0]["heard"].values() for made_ns in times]
    return counts | ({"oldest": (t_ns - min(heard)) / 1e9} if any(heard) else {})


def _federated_learning(nodes, _config, _t_ns):
    return {
        name: value
        for server in _of(nodes, "server", RUNNING)
        for name, value in (("accuracy", 100 * server["curve"][-1]["accuracy"]), ("round", server["round"]))
    }


def _map_reduce(nodes, _config, _t_ns):
    active = [master for master in _of(nodes, "master", ("up",)) if master["active"]]
    return {name: active[0][name] for name in ("maps_done", "reduces_done")} if len(active) == 1 else {}


OWN = {
    "raft": _raft,
    "multi_paxos": _multi_paxos,
    "two_phase_commit": _two_phase_commit,
    "replicated_store": _store,
    "sharded_files": _files,
    "replicated_log": _log,
    "edge": _edge,
    "federated_learning": _federated_learning,
    "map_reduce": _map_reduce,
    "paxos": lambda nodes, _config, _t_ns: {"learned": sum(node.get("learned") is not None for node in nodes)},
}
