"""A naive trace reader that works out which tones the status line may have at a given time and whether its numbers are correct.

It shares no code with the browser and has no hysteresis, so it decides only clear cases and leaves the others open.
"""

import re
from collections import Counter
from dataclasses import dataclass, field

from tests.front.status_line import Recorded, S

RED, ORANGE, BLUE = "failed", "unknown", "ok"
SAMPLED = ("load_balancer", "architecture")
"""Systems whose traces hold only some of the requests; their samples count all of them."""
ONE_LONG_OPERATION = ("map_reduce", "federated_learning", "sharded_files")
UNITS = {"ms": S / 1000, "s": S, "min": 60 * S, "h": 3600 * S}
TIME = r"([\d.,]+) (ms|s|min|h)\b"


@dataclass
class State:
    """The state at one point in time, rebuilt from the rows."""

    t_ns: int
    nodes: dict[str, dict]
    cut: list
    gauges: dict[str, float] = field(default_factory=dict)
    queued: dict[str | None, int] = field(default_factory=dict)
    """Queue length by component. The key None holds the clients' outstanding requests."""

    def of(self, role: str, *states: str) -> list[dict]:
        """The nodes of a role, in one of `states` if any are given."""
        return [node for node in self.nodes.values() if node["role"] == role and (not states or node["state"] in states)]


class Reader:
    """One run. `ended`: (time, succeeded, failed) of clients' operations."""

    def __init__(self, recorded: Recorded):
        self.run, self.segments = recorded.run, recorded.segments()
        self.system, self.config = self.run["system"], self.run["config"]
        self._columns: dict[str, list[float]] = {}
        self.long_ns = max(self.run["duration_ns"] // 20, S)
        rows = {} if self.system in SAMPLED else {row["id"]: row for row in self.rows("operations") if row["f"] not in ("poll", "seek")}
        self.operations = list(rows.values())
        self.ended = [
            (row["completed_ns"], int(row["outcome"] == "ok"), int(row["outcome"] != "ok")) for row in self.operations if row["outcome"]
        ]
        if self.system in SAMPLED:
            ok, failed = self.column("honest_ok") or self.column("ok"), self.column("honest_failed") or self.column("failed")
            self.ended = list(zip(self.column("t_ns"), ok, failed, strict=True))
        self.events_ns = [row["at_ns"] for table in ("actions", "health", "network") for row in self.rows(table)]
        if self.system == "load_balancer":
            self.events_ns += [row["at_ns"] for row in self.rows("changes")]
        reached = self.run["summary"].get("reached", {})
        self.events_ns += [reached[anomaly] for anomaly in ("update_lost", "writes_skewed") if reached.get(anomaly) is not None]
        self.hostile = {part["name"] for part in self.config.get("parts", []) if part.get("hostile")}
        self.violated_ns = min((row["at_ns"] for row in self.rows("breaches")), default=None)

    def rows(self, table: str) -> list[dict]:
        """All rows of a table."""
        return [row for segment in self.segments for row in segment["tables"].get(table, [])]

    def column(self, name: str) -> list[float]:
        """A column of all samples."""
        if name not in self._columns:
            self._columns[name] = [
                value
                for segment in self.segments
                if name in segment["tables"]["samples"]
                for value in segment["tables"]["samples"][name].tolist()
            ]
        return self._columns[name]

    def counts(self, from_ns: float, until_ns: float) -> tuple[int, int]:
        """The numbers of operations that succeeded and failed in (from_ns, until_ns]."""
        within = [row for row in self.ended if from_ns < row[0] <= until_ns]
        return sum(row[1] for row in within), sum(row[2] for row in within)

    def oldest_pending_ns(self, t_ns: int) -> int:
        """For how long the oldest operation has been pending."""
        pending = [row for row in self.operations if row["invoked_ns"] <= t_ns and not (row["outcome"] and row["completed_ns"] <= t_ns)]
        return max((t_ns - row["invoked_ns"] for row in pending), default=0)

    def state(self, t_ns: int) -> State:
        """The keyframe with all rows up to `t_ns` applied, plus the latest sample."""
        segment = self.segments[t_ns // self.run["window_ns"]]
        keyframe, tables = segment["keyframe"], segment["tables"]
        past = {
            name: [row for row in rows if row["at_ns"] <= t_ns]
            for name, rows in tables.items()
            if name in ("joined", "health", "changes", "network", "balancer_changes")
        }
        if self.system == "load_balancer":
            nodes = {node["id"]: node | {"role": role} for role in ("server", "balancer") for node in keyframe[f"{role}s"]}
            for role, table in (("server", "changes"), ("balancer", "balancer_changes")):
                for row in past[table]:
                    name = f"{role}-{row[role]}"
                    nodes[name] = {"id": name, "role": role, "state": row["state"]}
        else:
            listed = [*keyframe["nodes"], *(row["node"] for row in past["joined"])]
            nodes = {node["id"]: node["fields"] | {"id": node["id"], "role": node["role"], "state": node["state"]} for node in listed}
            for row in past["health"]:
                nodes[row["node"]]["state"] = row["state"]
            for row in past["changes"]:
                nodes[row["node"]][row["field"]] = row["value"]
        cut = past["network"][-1]["cut"] if past.get("network") else keyframe.get("cut", [])
        return State(t_ns, nodes, cut, *self._sample(t_ns, list(nodes.values())))

    def _sample(self, t_ns: int, nodes: list[dict]) -> tuple[dict, dict]:
        for segment in reversed(self.segments):
            samples, levels = segment["tables"]["samples"], segment["tables"].get("levels")
            row = int((samples["t_ns"] <= t_ns).sum()) - 1
            if row >= 0:
                queued, for_thread = Counter(), Counter()
                for place, node in enumerate(nodes if levels else []):
                    where = node["role"] if node["kind"] != "clients" else None if node["role"] not in self.hostile else "(attackers)"
                    queued[where] += sum(int(levels[name][row * len(nodes) + place]) for name in ("waiting", "outside"))
                    for_thread[where] += int(levels["outside"][row * len(nodes) + place])
                for part in self.config.get("parts", []):  # where a backlog has a limit, that queue is the one that is reported
                    if for_thread[part["name"]] and (part.get("backlog") or part.get("memory_mb")):
                        queued[part["name"]] = for_thread[part["name"]]
                return {name: float(column[row]) for name, column in samples.items()}, queued
        return {}, {}


def allowed(reader: Reader, now: State) -> tuple[set[str], str]:
    """The acceptable tones, and the reason."""
    t_ns, long_ns = now.t_ns, reader.long_ns
    if reader.violated_ns is not None and reader.violated_ns <= t_ns:
        return {RED}, "violation"
    if why := outage(reader, now):
        return {RED}, why
    ok, failed = reader.counts(t_ns - S, t_ns)
    if any(node["state"] == "down" for node in now.nodes.values()) or (now.cut and reader.system != "edge"):
        return ({ORANGE}, "a fault that is masked") if masked(reader, now) else ({RED, ORANGE}, "a fault")
    ok_long, failed_long = reader.counts(t_ns - long_ns, t_ns)
    if failed >= 10 and failed > 0.5 * ok and failed_long > 0.5 * ok_long:
        return {RED, ORANGE}, "many failures"
    longest = max((many for at, many in now.queued.items() if at != "(attackers)"), default=0)
    if longest > 200 or now.gauges.get("lag_age", 0) > 10 + long_ns / S:
        return {RED, ORANGE}, "a backlog"
    untouched = not any(at_ns <= t_ns for at_ns in reader.events_ns) and not reader.run["summary"].get("flags")
    if untouched and reader.counts(0, t_ns)[1] <= 2 and calm(reader, now):
        return {BLUE}, "health"
    return {RED, ORANGE, BLUE}, "unclear"


def outage(reader: Reader, now: State) -> str:
    """Why there is certainly an outage; "" if that is not certain."""
    t_ns, system = now.t_ns, reader.system
    since_ns = t_ns - max(3 * reader.long_ns, 7 * S)
    ok, failed = reader.counts(since_ns, t_ns)
    if not ok and failed >= 5 and reader.counts(t_ns - S, t_ns)[1]:
        return "every operation fails"
    waiting = sum(node["waiting"] for node in now.nodes.values() if node.get("kind") == "clients")
    hangs = (reader.oldest_pending_ns(t_ns) > t_ns - since_ns or waiting > 100) and since_ns > 0
    if not ok and hangs and system not in ONE_LONG_OPERATION and not any(node.get("learned") for node in now.nodes.values()):
        return "every operation hangs"
    servers, clients = now.of("server"), now.of("client")
    leading = [node for node in now.of("server", "up") if "leader" in (node.get("standing"),) or node.get("phase") == "leading"]
    certain = {
        "raft": not leading and any(node.get("commit_index") for node in servers),
        "multi_paxos": not leading and any(node.get("applied") for node in servers),
        "load_balancer": not now.of("server", "up", "paused", "draining") or not now.of("balancer", "up", "paused"),
        "replicated_log": steadily(reader, "offline", t_ns) or (now.of("consumer") and not now.of("consumer", "up")),
        "sharded_files": steadily(reader, "lost", t_ns) or (now.of("name_node") and not now.of("name_node", "up")),
        "map_reduce": any(node.get("outcome") == "failed" for node in clients),
        "federated_learning": any(
            node["state"] == "down" and node["round"] < node["rounds"] for node in now.of("server") if "rounds" in node
        )
        or any(node.get("round", 0) >= 3 and node["accuracy"] < 0.15 for node in servers),
        "edge": not now.of("region", "up"),
        "architecture": rising(reader, "dead_letters", t_ns) >= 20,
    }
    return "the system's own outage" if certain.get(system) else ""


def steadily(reader: Reader, gauge: str, t_ns: int) -> bool:
    """Whether a gauge is above 0 in the samples on both sides of a time."""
    near = [
        value
        for at_ns, value in zip(reader.column("t_ns"), reader.column(gauge), strict=False)
        if abs(at_ns - t_ns) <= reader.run["sample_ns"]
    ]
    return bool(near) and min(near) > 0


def rising(reader: Reader, gauge: str, t_ns: int) -> float:
    """By how much a gauge rose in the last second."""
    last = [value for at_ns, value in zip(reader.column("t_ns"), reader.column(gauge), strict=False) if t_ns - S <= at_ns <= t_ns]
    return last[-1] - last[0] if last else 0


def masked(reader: Reader, now: State) -> bool:
    """Whether a majority of servers is healthy and the fault is invisible to clients."""
    ok, failed = reader.counts(now.t_ns - reader.long_ns, now.t_ns)
    leaders = [node for node in now.of("server", "up") if node.get("standing") == "leader" or node.get("phase") == "leading"]
    intact = not now.cut and len(leaders) == 1 and len(now.of("server", "up")) > len(now.of("server")) / 2
    return intact and ok > 0 and not failed and reader.oldest_pending_ns(now.t_ns) < S / 5


def calm(reader: Reader, now: State) -> bool:
    """Whether a system with no injected faults is free of hangs, backlogs and degradation."""

    def peak(gauge):
        return max(
            (
                value
                for at_ns, value in zip(reader.column("t_ns"), reader.column(gauge), strict=False)
                if at_ns <= now.t_ns + reader.run["sample_ns"] and value == value
            ),
            default=0,
        )

    if reader.system == "federated_learning":
        last = now.of("server")[0]["curve"][-1:]
        clients = now.of("client")
        is_learning = all(point["round"] == 0 or (min(point["by_label"]) > 0.5 and point["answers"] == len(clients)) for point in last)
        return is_learning and all(node["attack"] == "none" for node in clients) and now.of("server")[0]["phase"] != "spent"
    if reader.system == "map_reduce":
        return now.gauges.get("maps_done", 0) == 0 or now.of("client")[0]["outcome"] == "done"
    limits = {
        "waiting": 10,
        "lag_age": 2,
        "under_replicated": 0,
        "dead_letters": 0,
        "dropped": 0,
        "term": 2,
        "highest": 2,
        "queued": 9,
        "deleted_unread": 0,
        "oldest_doubt_s": 0.5,
    }
    fresh = reader.system != "edge" or peak("oldest") <= 1.2 * reader.config["readings"]["every_s"]
    return fresh and reader.oldest_pending_ns(now.t_ns) < S / 2 and all(peak(gauge) <= limit for gauge, limit in limits.items())


def false_figures(reader: Reader, now: State, words: str) -> tuple[list[str], int]:
    """The claims in a status line that the rows contradict, and the number of claims checked."""

    def count(text):
        return int(text.replace(",", ""))

    def span_ns(value, unit):
        return float(value.replace(",", "")) * UNITS[unit]

    def recent(value, unit):
        return reader.counts(now.t_ns - span_ns(value, unit), now.t_ns)

    def silent_for(value, unit):
        last_ns = max(row[0] for row in reader.ended if row[1] and row[0] <= now.t_ns)
        return abs(now.t_ns - last_ns - span_ns(value, unit)) <= 0.006 * span_ns(value, unit)

    def last_window():
        """An architecture's figures are those of a round window of at most a twentieth of the run, up to the last sample."""
        window_ns = max(seconds * S for seconds in (1, 2, 5, 10, 30, 60, 120, 300, 600, 1800, 3600) if seconds * S <= reader.long_ns)
        return *reader.counts(now.t_ns - window_ns, now.t_ns), min(window_ns, now.gauges["t_ns"]) / S

    def rounds_to(text, value):
        return abs(float(text.replace(",", "")) - value) <= 0.5001 / 10 ** len(text.partition(".")[2])

    def are(names, state):
        return all(now.nodes[name]["state"] == state for name in re.findall(r"\w+-\d+", names))

    checks = {
        rf"([\d,]+) of ([\d,]+) (?:customer )?\w+ (?:failed|aborted)[a-z ]* in the last {TIME}": lambda failed, both, *time: (
            recent(*time) == (count(both) - count(failed), count(failed))
        ),
        rf"([\d,]+) (?:customer )?\w+ (?:succeeded|committed) in the last {TIME}": lambda ok, *time: recent(*time)[0] == count(ok),
        rf"^([\d.]+) % of (?:user )?requests failed in the last {TIME}$": lambda share, *time: (
            rounds_to(share, 100 * last_window()[1] / sum(last_window()[:2])) and abs(span_ns(*time) / S / last_window()[2] - 1) <= 0.006
        ),
        r"^([\d,.]+) req/s succeed": lambda rate: rounds_to(rate, last_window()[0] / last_window()[2]),
        rf"(?:has succeeded|seen a commit|been acknowledged) for {TIME}": silent_for,
        r"(succeeded|a commit|acknowledged) yet": lambda _verb: reader.counts(-1, now.t_ns)[0] == 0,
        rf"been pending for (?:up to )?{TIME}": lambda *time: abs(span_ns(*time) / reader.oldest_pending_ns(now.t_ns) - 1) <= 0.006,
        r"^(?!the uplinks? of ).*?((?:\w+-\d+(?:, | and )?)+) (?:is|are) (down|paused)": are,
        r"(\d+) nodes are down$": lambda many: count(many) == sum(node["state"] == "down" for node in now.nodes.values()),
        r"(\w+-\d+) is the leader": lambda name: now.nodes[name].get("standing", now.nodes[name].get("phase")) in ("leader", "leading"),
        r"([\d,]+) \w+ are queued (?:at|in) ([a-z][a-z_ -]*)$": lambda many, at: now.queued[at] == count(many),
        r"^([\d,]+) messages? from .* dead-lettered": lambda many: now.gauges["dead_letters"] == count(many),
        r"([\d,]+) requests are waiting for a response": lambda many: now.queued[None] == count(many),
        r"(a network partition)": lambda _words: bool(now.cut),
        r"accuracy is (\d+) % after round (\d+)": lambda share, number: (
            abs(100 * now.of("server")[0]["curve"][int(number)]["accuracy"] - int(share)) <= 0.5
        ),
    }
    clauses = re.split(r"; |\. ", words.partition(": ")[2].removesuffix("."))
    found = [
        (clause, check(*match.groups())) for clause in clauses for pattern, check in checks.items() if (match := re.search(pattern, clause))
    ]
    return [clause for clause, true in found if not true], len(found)
