"""Every workload accepts a correct cluster, catches planted bugs, and survives any reply."""

import json
import random
from collections import Counter
from dataclasses import asdict

import pytest

from simulator.judges.consistency import edn, entries
from simulator.judges.consistency.judging import judge
from simulator.judges.delivery import judging as delivery
from simulator.judges.telling.jepsen import edn_lines
from simulator.judges.transactions import judging as transactions
from simulator.maelstrom.config import WORKLOADS
from simulator.maelstrom.workloads import INVARIANTS
from simulator.maelstrom.workloads.histories import history_of
from simulator.maelstrom.workloads.topologies import neighbours
from tests.maelstrom.workload_driver import answers, complaint, drive, records, workload
from tests.maelstrom.workload_models import BUGS, MODELS, Log, Registers

pytestmark = pytest.mark.slow

ODD = [
    None,
    True,
    False,
    0,
    -1,
    1.0,
    2.5,
    "1",
    "",
    "{x}" * 2000,
    10**40,
    -(10**400),
    [],
    {},
    [[]],
    [1, "1", 1.0, None, [1], {"1": 1}],
    {"9": None},
    {"k" * 5000: [[0, {"a": "b" * 5000}]]},
    {"9": [[10**30, 1], [-5, 1.0]]},
    [["r", 9]],
    list(range(-3, 3000)),
]


@pytest.mark.proof_rows("7-txn-list-append", "7-txn-rw-register")
@pytest.mark.parametrize("name", WORKLOADS)
@pytest.mark.parametrize("clients", [pytest.param(1, marks=pytest.mark.soak), 7])
def test_a_correct_cluster_is_valid_despite_timeouts(name, clients):
    assert name in INVARIANTS
    for seed in range(3):
        load = workload(name, seed, concurrency=clients, nemesis={"faults": ("loss",)})
        history = drive(load, MODELS[name](), 400, seed, timeouts=0.1)
        assert {record.outcome for record in history} >= {"ok", "info"}
        assert set(answers(load.check(history)).values()) == {"yes"}


@pytest.mark.parametrize("name", WORKLOADS)
def test_a_history_without_a_reply_is_not_valid(name):
    for count in (0, 30):
        load = workload(name)
        assert "yes" not in answers(load.check(drive(load, lambda _node, _body: {"code": 0}, count))).values()


@pytest.mark.parametrize(("name", "bug", "words"), BUGS)
def test_a_planted_bug_is_caught_with_a_small_counterexample(name, bug, words):
    load = workload(name)
    checked = load.check(drive(load, MODELS[name](bug), 500))
    assert words in complaint(checked)
    assert all(len(verdict.conflict) <= 4 for verdict in checked.verdicts if verdict.verdict == "no")


def test_zero_for_an_unwritten_register_is_accepted_with_a_remark():
    load = workload("txn-rw-register")
    (verdict,) = load.check(drive(load, MODELS["txn-rw-register"]("zero"), 200)).verdicts
    assert verdict.verdict == "yes" and "taken as null" in verdict.template


def mutated(value, rng):
    """`value` with one part replaced or removed."""
    if not isinstance(value, (list, dict)) or not value or rng.random() < 0.2:
        return rng.choice(ODD)
    place = rng.choice(list(value)) if isinstance(value, dict) else rng.randrange(len(value))
    value = value.copy()
    if rng.random() < 0.1:
        del value[place]
    else:
        value[place] = mutated(value[place], rng)
    return value


@pytest.mark.proof_rows("kafka", "txn-list-append", "txn-rw-register")
@pytest.mark.parametrize("name", WORKLOADS)
def test_any_reply_leads_to_a_verdict_of_bounded_size(name):
    for seed in range(40):
        rng, model = random.Random(seed), MODELS[name]()

        def handle(node, body, rng=rng, model=model):
            reply = model(node, body)
            if "code" in reply or rng.random() < 0.85:
                return reply
            return {field: mutated(value, rng) for field, value in reply.items() if rng.random() < 0.95}

        load = workload(name, seed, key_count=2, consistency_models=("strict-serializable", "read-uncommitted"))
        assert answers(load.check(drive(load, handle, 60, seed)))


def test_ids_are_compared_as_json():
    distinct = [1, 1.0, "1", True, [1], {"a": 1, "b": 2}, None, 2**64, 2**64 + 1]
    rows = [(0, "generate", None, None, value, 2 * at, 2 * at + 1) for at, value in enumerate([*distinct, {"b": 2, "a": 1}])]
    assert answers(workload("unique-ids").check(records(*rows[:-1]))) == {"unique_ids": "yes"}
    assert workload("unique-ids").check(records(*rows)).verdicts[0].conflict == (5, 9)


@pytest.mark.parametrize(
    ("name", "bug"),
    [
        ("lin-kv", None),
        ("lin-kv", "unreplicated"),
        ("kafka", None),
        ("kafka", "skips"),
        ("txn-list-append", None),
        ("txn-rw-register", None),
        ("txn-rw-register", "asynchronous"),
    ],
)
def test_the_exported_history_gets_the_same_verdict(name, bug):
    load = workload(name)
    history = drive(load, MODELS[name](bug), 300, timeouts=0.03)
    exported = entries.history(list(edn.values("".join(edn_lines(map(asdict, history))))))
    expected = answers(load.check(history))
    expected.pop("at_most_once", None)  # for the general checker, it includes reading a record again after `assign`
    found = (
        judge(exported, ["linearizable"])
        if name == "lin-kv"
        else delivery.judge(exported)
        if name == "kafka"
        else transactions.judge(exported).verdicts
    )
    assert {verdict.model: verdict.verdict for verdict in found if verdict.model in expected} == expected


def test_a_completion_precedes_an_invocation_of_the_same_instant_only_if_that_is_certain():
    write = (0, "write", "0", 1, None, 0, 5)
    assert answers(workload("lin-kv").check(records(write, (1, "read", "0", None, None, 5, 5)))) == {"linearizable": "yes"}
    assert answers(workload("lin-kv").check(records(write, (0, "read", "0", None, None, 5, 5)))) == {"linearizable": "no"}
    assert history_of(records((*write, {"outcome": None}))).operations[0].ends is None


def test_lin_kv_has_readers_and_writers_on_each_key_and_retires_keys():
    load = workload("lin-kv", nodes=2, concurrency=8)
    history = drive(load, Registers(), 3000, timeouts=0.1)
    assert {record.client for record in history if record.f == "read"} == {"c0", "c1", "c4", "c5"}
    assert {record.client for record in history if record.f != "read"} == {"c2", "c3", "c6", "c7"}
    assert {record.value for record in history if record.f == "write"} == {0, 1, 2, 3, 4}
    assert len({(record.key, int(record.client[1]) // 4) for record in history}) == len({record.key for record in history}) > 10
    assert max(Counter(record.key for record in history if record.outcome == "info").values()) <= 11
    kinds = Counter(record.f for record in history)
    assert kinds["cas"] / kinds["write"] == pytest.approx(2, rel=0.15)


def test_a_failed_commit_does_not_make_the_consumer_skip_records():
    load = workload("kafka")
    history = drive(load, Log("commit conflicts"), 800)
    assert any(record.f == "poll" and record.outcome == "fail" for record in history)
    assert set(answers(load.check(history)).values()) == {"yes"}


def test_kafka_commits_what_it_polled_and_reads_everything_in_the_end():
    load, model, exchanges = workload("kafka", nodes=1, concurrency=1), Log(), []

    def handle(node, body):
        exchanges.append((body, json.loads(json.dumps(model(node, body)))))
        return exchanges[-1][1]

    history = drive(load, handle, 1500)
    commits = [(exchanges[index - 1][1], body) for index, (body, _reply) in enumerate(exchanges) if body["type"] == "commit_offsets"]
    assert len(commits) > 20
    assert all(body["offsets"] == {key: pairs[-1][0] for key, pairs in reply["msgs"].items() if pairs} for reply, body in commits)
    polled = {(key, pair[1]) for record in history if record.f == "poll" for key, pairs in record.result[0][1].items() for pair in pairs}
    assert polled == {(record.key, record.value) for record in history if record.f == "send"}


def test_kafka_requires_send_order_only_of_one_producer():
    def verdict(second):
        poll = (2, "poll", None, [["poll"]], [["poll", {"9": [[3, 2], [7, 1]]}]], 4, 5)
        return answers(workload("kafka").check(records((0, "send", "9", 1, 7, 0, 1), (second, "send", "9", 2, 3, 2, 3), poll)))["in_order"]

    assert (verdict(0), verdict(1)) == ("no", "yes")


def test_an_unread_record_is_undecided_if_the_final_poll_failed():
    history = records((0, "send", "9", 1, 0, 0, 1), (0, "poll", None, [["poll"]], None, 2, 3, {"final": True, "outcome": "info"}))
    assert answers(workload("kafka").check(history))["at_least_once"] == "unknown"


def test_topologies():
    nodes = list("abcde")
    assert neighbours("grid", nodes) == {"a": [*"db"], "b": [*"eca"], "c": [*"b"], "d": [*"ae"], "e": [*"bd"]}
    assert neighbours("line", nodes) == {"a": [*"b"], "b": [*"ac"], "c": [*"bd"], "d": [*"ce"], "e": [*"d"]}
    assert neighbours("tree", nodes) == {"a": [*"bc"], "b": [*"ade"], "c": [*"a"], "d": [*"b"], "e": [*"b"]}
    for topology, links in {"grid": 40, "line": 24, "total": 300, "tree2": 24, "tree3": 24, "tree4": 24}.items():
        graph = workload("broadcast", nodes=25, topology=topology).setup_request()["topology"]
        assert sum(map(len, graph.values())) == 2 * links
        assert all(node in graph[other] for node, others in graph.items() for other in others)
        assert neighbours(topology, ["a"]) == {"a": []}
