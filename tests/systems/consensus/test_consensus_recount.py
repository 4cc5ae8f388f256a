"""A naive reader recomputes the metrics and gauges of the consensus, commit and store systems from the trace's rows."""

from collections import defaultdict
from math import ceil, isnan
from statistics import fmean

import pytest

from simulator.systems.replicated_store.designs.dynamo import preference
from tests.systems.consensus.traces import SEEDS, having, setups, traced

RUNNING = ("up", "paused")
each_seed = pytest.mark.parametrize("seeds", SEEDS)


def agree(found: dict, expected: dict) -> None:
    """Samples are single-precision, and NaN where the summary has None."""
    known = {key: None if found[key] is not None and isnan(found[key]) else found[key] for key in expected}
    assert known == pytest.approx(expected, rel=1e-6)


def mean(values) -> float | None:
    return fmean(values) if values else None


def periods(run, members) -> tuple[list[float], dict]:
    """The periods during which an item was in `members(nodes)`: (lengths in ms of the finished ones, start times of the open ones)."""
    since, ended = {}, []
    for at_ns, nodes in run.states(sorted({row["at_ns"] for row in (*run.changes, *run.health)})):
        now = members(nodes)
        ended += [(at_ns - since.pop(item)) / 1e6 for item in list(since) if item not in now]
        since = {item: since.get(item, at_ns) for item in now}
    return ended, since


@each_seed
@pytest.mark.parametrize("name", setups())
def test_latency_and_throughput(name, seeds):
    for seed in seeds:
        run = traced(name, seed)
        took = sorted((op["completed_ns"] - op["invoked_ns"]) / 1e6 for op in run.operations if op["outcome"] == "ok")
        ranks = {f"p{rank}": took[ceil(len(took) * rank / 100) - 1] if took else None for rank in (50, 90, 99)}
        agree(run.summary["latency_ms"], ranks | {"mean": mean(took), "max": max(took, default=None), "count": len(took)})
        agree(run.summary, {"throughput_per_s": len(took) / (run.end_ns / 1e9)})
        assert run.summary["writes"]["forced"] == sum(row["forced"] for row in run.writes)


@each_seed
def test_raft(seeds):
    for seed in seeds:
        run, stood, led = traced("raft", seed), defaultdict(set), set()
        for _at_ns, nodes in run.states():
            for server in having(nodes, "server"):
                if server["standing"] != "follower":
                    stood[server["term"]].add(server["id"])
                if server["standing"] == "leader":
                    led.add(server["term"])
        agree(
            run.metrics,
            {
                "elections": len(stood),
                "contested": sum(len(ids) > 1 for ids in stood.values()),
                "leaders": len(led),
                "committed": max((row["value"] for row in run.changed("commit_index")), default=0),
            },
        )
        for sample, nodes in run.sampled():
            applied = [server["last_applied"] for server in having(nodes, "server")]
            agree(
                sample,
                {
                    "leaders": sum(server["standing"] == "leader" for server in having(nodes, "server", *RUNNING)),
                    "term": max(server["term"] for server in having(nodes, "server")),
                    "lag": max(applied) - min(applied),
                },
            )


@each_seed
def test_paxos(seeds):
    for seed in seeds:
        run, votes, chosen = traced("paxos", seed), defaultdict(set), {}
        for row in run.changed("accepted"):
            if row["value"]:
                votes[str(row["value"])].add(row["node"])
                if len(votes[str(row["value"])]) == 2:
                    chosen.setdefault(row["value"]["value"], row["at_ns"] / 1e6)
        ballots = [row for row in run.changed("ballot") if row["value"]]
        agree(run.metrics, {"values": len(chosen), "numbers": len(ballots)})
        if not any(row["done_ns"] > row["at_ns"] for row in run.writes):  # otherwise a vote counts later than its field changes
            agree(run.metrics, {"chosen_ms": min(chosen.values(), default=None)})
        for sample, nodes in run.sampled():
            agree(
                sample,
                {
                    "learned": sum(node.get("learned") is not None for node in nodes),
                    "highest": max((row["value"]["number"] for row in ballots if row["at_ns"] <= sample["t_ns"]), default=0),
                },
            )


@each_seed
def test_multi_paxos(seeds):
    for seed in seeds:
        run, proposed, took = traced("multi_paxos", seed), {}, []
        for at_ns, nodes in run.states():
            for server in having(nodes, "server"):
                mine = proposed.get(server["id"], {})
                if server["phase"] == "leading":
                    took += [(at_ns - since_ns) / 1e6 for slot, since_ns in mine.items() if slot not in server["proposals"]]
                proposed[server["id"]] = {slot: mine.get(slot, at_ns) for slot in server["proposals"]}
        highest = {field: max((row["value"] for row in run.changed(field)), default=0) for field in ("applied", "executed")}
        agree(
            run.metrics,
            {"slots": highest["applied"], "executed": highest["executed"], "repeats": run.increases("repeats"), "commit_ms": mean(took)},
        )
        for sample, nodes in run.sampled():
            applied = [server["applied"] for server in having(nodes, "server")]
            agree(
                sample,
                {
                    "behind": max(applied) - min(applied),
                    "leaders": sum(server["phase"] == "leading" for server in having(nodes, "server", *RUNNING)),
                },
            )


def in_doubt(nodes) -> list[tuple]:
    return [(node["id"], txn) for node in having(nodes, "participant") for txn in node["in_doubt"]]


def waiting(nodes) -> list[tuple]:
    return [(node["id"], txn) for node in having(nodes, "participant", *RUNNING) for txn in node["waiting"]]


@pytest.mark.proof
@each_seed
@pytest.mark.parametrize("name", setups("two_phase_commit"))
def test_atomic_commit(name, seeds):
    for seed in seeds:
        run = traced(name, seed)
        committed = {
            txn
            for field in ("decided", "told")
            for row in run.changed(field)
            for txn, end in row["value"].items()
            if end["decision"] == "commit"
        }
        committed |= {txn for row in run.changed("open") for txn, entry in row["value"].items() if entry["state"] == "committing"}
        doubts, still = periods(run, in_doubt)
        ((_end_ns, last),) = run.states([run.end_ns])
        agree(
            run.metrics,
            {
                "committed": len(committed),
                "doubt_ms": mean(doubts),
                "longest_doubt_ms": max(doubts, default=None),
                "in_doubt": len(still),
                "open_doubt_ms": (run.end_ns - min(still.values(), default=run.end_ns)) / 1e6,
                "waiting": len(waiting(last)),
            },
        )
        for sample, nodes in run.sampled():
            agree(sample, {"in_doubt": len(in_doubt(nodes)), "waiting": len(waiting(nodes))})
        agree(run.samples[-1], {"oldest_doubt_s": run.metrics["open_doubt_ms"] / 1000})


def is_stale(read, updates) -> bool:
    """Whether the read misses an update that was acknowledged before the read began."""
    before = [op for op in updates if op["key"] == read["key"] and op["completed_ns"] <= read["invoked_ns"]]
    if before and before[0]["f"] == "add":
        return read["result"] < len(before)
    seen = [op["completed_ns"] for op in updates if (op["key"], op["value"]) == (read["key"], read["result"])]
    return any(read["result"] is None or (seen and seen[0] < op["invoked_ns"]) for op in before)


def divergent(run, nodes) -> int | None:
    replicas, design = having(nodes, "replica"), run.config["replication"]
    if len(having(replicas, "replica", *RUNNING)) < 2:
        return None
    count = 0
    for key in {key for node in replicas for key in node["store"]} if design["name"] != "transactions" else ():
        owners = preference(key, tuple(node["id"] for node in replicas))[: design.get("n")]
        count += len({str(node["store"].get(key)) for node in having(replicas, "replica", *RUNNING) if node["id"] in owners}) > 1
    return count


@each_seed
@pytest.mark.parametrize("name", setups("replicated_store"))
def test_replicated_store(name, seeds):
    for seed in seeds:
        run = traced(name, seed)
        ok = [op for op in run.operations if op["outcome"] == "ok"]
        refused = [op["completed_ns"] for op in run.operations if op["outcome"] in ("fail", "info")]
        stale = [op["completed_ns"] for op in ok if op["f"] == "read" and is_stale(op, [other for other in ok if other["f"] != "read"])]
        outages, still = periods(run, lambda nodes: ["outage"] * (len(having(nodes, "replica", "up")) < 3))
        down_ns = sum(outages) * 1e6 + run.end_ns - still.get("outage", run.end_ns)
        measurable = name != "transactions"
        agree(
            run.metrics,
            {
                "availability": len(ok) / (len(ok) + len(refused)),
                "refused": len(refused),
                "stale": len(stale) if measurable else None,
                "majority_up": 1 - down_ns / run.end_ns,
                "repaired": run.increases("repairs"),
                "mended": run.increases("mended"),
                "given": run.increases("given"),
            },
        )
        assert (run.metrics["missed"] is None) == (name in ("siblings", "counter", "transactions"))
        for sample, nodes in run.sampled():
            agree(
                sample,
                {
                    "up": len(having(nodes, "replica", "up")),
                    "divergent": divergent(run, nodes),
                    "refused": sum(at_ns <= sample["t_ns"] for at_ns in refused),
                    "stale": sum(at_ns <= sample["t_ns"] for at_ns in stale) if measurable else None,
                },
            )
        agree(run.samples[-1], {"divergent": run.metrics["divergent"]})
