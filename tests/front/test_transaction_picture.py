"""The store's picture shows the reads, writes, locks and anomalies of transactions, and agrees with the Python checker."""

import re

import pytest

from simulator.scenarios import library, play
from simulator.scenarios.document import parse
from simulator.systems.replicated_store.transactions.isolation import DependencyGraph
from simulator.systems.replicated_store.transactions.workloads import balance
from tests.front.actor_picture import DESK, SIZES, Probe

pytestmark = pytest.mark.proof

COURSE = SIZES[1]
ANOMALIES = """async ([count, t_ns]) => {
  const { transactionsOf } = await import("/static/distviz/systems/replicated_store/trace/transactions.js");
  const [{ store }] = window.desk.lanes;
  const found = Array.from({ length: count }, (_, id) => transactionsOf(store).anomalies(id, t_ns)).flat();
  return found.map(({ name, transactions, at_ns }) => [name, transactions.map(({ id }) => id), at_ns]);
}"""

FINDINGS = """async (t_ns) => {
  const { findings } = await import("/static/distviz/systems/replicated_store/status.js");
  const { clusterFrame } = await import("/static/distviz/trace/cluster.js");
  const [{ store }] = window.desk.lanes;
  return findings({ frame: clusterFrame(store, t_ns), run: window.desk.lanes[0].run, store, service: [], faults: [] })
    .filter(Boolean).map(({ fact }) => fact);
}"""


def variant(key, duration_s, config=(), **replication):
    """The start of a built-in scenario, with changed options."""
    built_in = library.builtin()[key].document()
    options = built_in["config"] | dict(config) | {"replication": built_in["config"]["replication"] | replication}
    return {
        "format": "distviz-scenario/1",
        "system": "replicated_store",
        "title": key,
        "seed": built_in["seed"],
        "duration_s": duration_s,
        "config": options,
        "actions": [action for action in built_in.get("actions", ()) if action["at_ns"] < duration_s * 1e9],
    }


def checked(document, monkeypatch):
    """The history of a run, and the anomalies that the online checker finds in it."""
    found, observe = set(), DependencyGraph.observe

    def recording(graph, world):
        observe(graph, world)
        found.update([graph.latest] if graph.latest else [])

    monkeypatch.setattr(DependencyGraph, "observe", recording)
    playing = play.prepare(parse(document))
    list(playing.segments())
    return {row["id"]: row for row in playing.told}, found


def share_a_read(history, first, second):
    """Whether two transactions read the same version of a key that the second one wrote."""
    written = {key for f, key, _ in history[second]["result"] if f == "w"}
    return any(step[0] == "r" and step[1] in written and step in history[first]["result"] for step in history[second]["result"])


@pytest.mark.soak_except(
    "store-write-skew-snapshot-expected0", "store-lost-update-read_committed-expected2", "store-lost-update-serializable-expected4"
)
@pytest.mark.parametrize(
    ("key", "isolation", "expected"),
    [
        ("store-write-skew", "snapshot", {"write_skew"}),
        ("store-write-skew", "serializable", set()),
        ("store-lost-update", "read_committed", {"lost_update"}),
        ("store-lost-update", "snapshot", set()),
        ("store-lost-update", "serializable", set()),
    ],
)
def test_marked_anomalies_agree_with_the_checker(page, site, monkeypatch, key, isolation, expected):
    document = variant(key, 3, {"think_ms": 60}, isolation=isolation)
    history, found = checked(document, monkeypatch)
    Probe(page, site, document)
    marks = page.evaluate(ANOMALIES, [max(history) + 1, 3e9])
    marked = {(name, frozenset(pair)) for name, pair, _ in marks}
    pairs = {(name, frozenset(cycle)) for name, cycle in found if len(cycle) == 2 and name in expected and share_a_read(history, *cycle)}
    assert {name for name, _ in marked} == expected == {name for name, _ in pairs} and pairs <= marked
    for _, pair, at_ns in marks:  # the checker reports one cycle for a transaction, which may be another one
        last = max(pair, key=lambda number: history[number]["completed_ns"])
        assert at_ns == history[last]["completed_ns"] and any(anomaly.transactions[0] == last for anomaly in found)


def test_write_skew_is_marked_only_once_both_have_committed(page, site):
    probe = Probe(page, site, variant("store-write-skew", 0.4))
    assert "x = on" in probe.look(COURSE, 0.01)["cards"]["replica-0"]
    assert "saw" not in probe.look(COURSE, 0.101)["cards"]["client-0"]
    paused = probe.look(DESK, 0.143)["cards"]
    assert "committing saw x = on, y = on wants y = off" in paused["client-0"]
    assert "prepared: x = off x locked by client-1" in paused["replica-0"] and "in doubt" not in paused["replica-0"]
    assert not any("write skew" in text for text in probe.look(DESK, 0.175)["texts"])
    for size in SIZES:
        seen = probe.look(size, 0.181)
        assert all(re.search("write skew.*no doctor on call", seen["cards"][node]) for node in ("replica-0", "replica-1")), size
        assert (seen["covered"], seen["colliding"]) == ([], []), size
    assert "write skew with client-1 saw x = on, y = on wrote y = off" in probe.look(DESK, 0.181)["cards"]["client-0"]


def test_status_line_names_the_marked_anomaly(page, site):
    Probe(page, site, variant("store-write-skew", 0.4))
    assert [page.evaluate(FINDINGS, t_ns) for t_ns in (175e6, 181e6)] == [[], ["write skew between client-0 and client-1"]]


def test_lock_holders_and_waiters_are_named(page, site):
    probe = Probe(page, site, variant("store-write-skew", 0.4, isolation="serializable"))
    assert "read lock on x: client-0, client-1 client-1 waits to lock x" in probe.look(COURSE, 0.15)["cards"]["replica-0"]
    texts = [text for ms in range(100, 400, 15) for text in probe.look(DESK, ms / 1000)["texts"]]
    assert not re.search("write skew|no doctor|in doubt", " ".join(texts))


def test_lost_update_is_marked_at_its_beat(page, site):
    probe = Probe(page, site, variant("store-lost-update", 3.6))
    assert not any("lost update" in text for at_s in (3.31, 3.369, 3.424) for text in probe.look(COURSE, at_s)["texts"])
    assert "x = A19" not in probe.look(DESK, 3.359)["cards"]["client-0"] and "x = A19" in probe.look(DESK, 3.369)["cards"]["client-0"]
    cards = probe.look(COURSE, library.builtin()["store-lost-update"].story("en")[1]["at_ns"] / 1e9)["cards"]
    assert {node for node, text in cards.items() if "lost update" in text} == {"client-0", "client-1", "replica-0"}
    assert "two writes replaced x = A19" in cards["replica-0"]


def test_blocked_transfer_shows_balances_and_the_lock_holder(page, site):
    document = variant("store-in-doubt", 5)
    playing = play.prepare(parse(document))
    list(playing.segments())
    applied = [step for row in playing.told if row["outcome"] == "ok" for step in row["result"] if step[0] == "append"]
    cards = Probe(page, site, document).look(COURSE, 4.9)["cards"]
    shown = dict(re.findall(r"account (\w) = (\d+)", cards["replica-0"] + " " + cards["replica-1"]))
    assert shown == {key: str(balance([move for _, account, move in applied if account == key])) for key in "xyza"}
    assert re.search("in doubt: waits for replica-0.*prepared: 40 from a a locked by client-0", cards["replica-1"])


def test_overdue_decision_is_in_doubt_although_the_coordinator_is_up(page, site):
    document = variant("store-write-skew", 1, {"clients": 1, "network": {"delay": {"law": "constant", "delay_ms": 50}}}, doubt_ms=20)
    probe = Probe(page, site, document)
    assert any("in doubt" in text for ms in range(400, 1000, 30) for text in probe.look(DESK, ms / 1000)["texts"])


@pytest.mark.soak_except("lists")
@pytest.mark.parametrize("workload", ["registers", "lists", "transfers", "on_call"])
def test_every_workload_stays_readable_under_random_faults(page, site, workload):
    config = {"keys": 11, "think_ms": 20, "nemesis": {"rate_per_s": 8, "mean_duration_ms": 200}}
    document = variant("store-write-skew", 1.2, config, workload=workload, isolation="read_committed")
    document["actions"] = [{"at_ns": 1, "kind": "write", "target": "client-0", "params": {"key": "own", "value": "7"}}]
    probe = Probe(page, site, document)
    for size, at_s in zip(SIZES * 2, (0, 0.15, 0.35, 0.55, 0.6, 0.87, 1, 1.2), strict=True):
        seen = probe.look(size, at_s)
        assert (seen["covered"], seen["colliding"]) == ([], []), (size, at_s)
        assert not re.search("undefined|NaN|null", " ".join(seen["texts"])), (size, at_s)


def test_ends_of_a_chain_are_named(page, site):
    document = {
        "format": "distviz-scenario/1",
        "system": "replicated_store",
        "title": "Chain",
        "duration_s": 0.5,
        "seed": 1,
        "config": {"replication": {"name": "chain"}, "replicas": 3},
    }
    seen = Probe(page, site, document).look(DESK, 0.4)
    assert [re.findall("head|tail", seen["cards"][f"replica-{number}"]) for number in range(3)] == [["head"], [], ["tail"]]
    assert not any("primary" in text for text in seen["texts"])
