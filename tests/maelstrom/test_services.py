"""The services keep their consistency models, and are as weak as those allow."""

import random

import pytest

from simulator.engine.chance import Stream
from simulator.maelstrom.config import SERVICES
from simulator.maelstrom.services import service_for

pytestmark = pytest.mark.slow


def service(name, seed=1):
    return service_for(name, Stream(seed, name))


def read(store, key, src="n0"):
    return store.handle(src, {"type": "read", "key": key}).get("value", "missing")


def write(store, key, value, src="n0"):
    assert store.handle(src, {"type": "write", "key": key, "value": value}) == {"type": "write_ok"}


def random_request(rng):
    return {
        "type": rng.choice(["read", "read", "write", "cas"]),
        "key": rng.randrange(3),
        "value": rng.randrange(4),
        "from": rng.randrange(4),
        "to": rng.randrange(4),
        "create_if_not_exists": rng.random() < 0.3,
    }


def reference(state, body):
    """(reply without its text, next state) for integer keys and values."""
    key = body["key"]
    if body["type"] == "write":
        return {"type": "write_ok"}, state | {key: body["value"]}
    if body["type"] == "read" and key in state:
        return {"type": "read_ok", "value": state[key]}, state
    if body["type"] == "cas" and (state[key] == body["from"] if key in state else body["create_if_not_exists"]):
        return {"type": "cas_ok"}, state | {key: body["to"]}
    return {"type": "error", "code": 22 if key in state else 20}, state


def without_text(reply):
    return {field: value for field, value in reply.items() if field != "text"}


def test_lin_kv_is_a_map():
    for seed in range(30):
        store, state, rng = service("lin-kv"), {}, random.Random(seed)
        for _ in range(60):
            body = random_request(rng)
            expected, state = reference(state, body)
            assert without_text(store.handle(f"n{rng.randrange(3)}", body)) == expected


def test_keys_and_values_are_compared_as_json():
    store, distinct = service("lin-kv"), [1, 1.0, "1", True, None, [1], [True], {"a": 1, "b": 2}, 2**70]
    for value in distinct:
        write(store, value, value)
    assert store.describe()["keys"] == len(distinct)
    assert read(store, {"b": 2, "a": 1}) == {"a": 1, "b": 2}
    for key in distinct:
        for expected in distinct:
            reply = store.handle("n0", {"type": "cas", "key": key, "from": expected, "to": key})
            assert reply.get("code") == (None if expected is key else 22)


def test_seq_kv_answers_each_node_from_recent_states_in_order():
    stale = 0
    for seed in range(20):
        store, states, positions, rng = service("seq-kv", seed), [{}], {}, random.Random(seed)
        for _ in range(300):
            src, body = rng.choices(["n0", "n1", "n2"], [30, 10, 1])[0], random_request(rng)
            reply = without_text(store.handle(src, body))
            newest, following = reference(states[-1], body)
            if store.describe()["version"] == len(states):
                assert reply == newest
                states.append(following)
                positions[src] = len(states) - 1
            else:
                allowed = range(max(positions.get(src, 0), len(states) - 32), len(states))
                positions[src] = min(index for index in allowed if reference(states[index], body) == (reply, states[index]))
                stale += reply != newest
    assert stale > 100


def test_seq_kv_keeps_32_states():
    store = service("seq-kv")
    for value in range(100):
        write(store, "x", value)
    assert {read(store, "x", f"reader{index}") for index in range(600)} == set(range(68, 100))
    write(store, "fence", 1, "n1")
    assert read(store, "x", "n1") == 99


def test_lww_kv_is_stale_at_first_and_then_converges():
    first_reads, winners = set(), set()
    for seed in range(60):
        store = service("lww-kv", seed)
        write(store, "x", 1)
        write(store, "x", 2)
        values = [read(store, "x") for _ in range(80)]
        assert len(set(values[60:])) == 1
        assert store.describe()["unreplicated"] == 0
        first_reads.add(values[0])
        winners.add(values[-1])
    assert (first_reads, winners) == ({"missing", 1, 2}, {1, 2})


def test_lin_tso_counts_from_zero():
    oracle = service("lin-tso")
    assert [oracle.handle(src, {"type": "ts"}) for src in ("n0", "n1")] == [{"type": "ts_ok", "ts": 0}, {"type": "ts_ok", "ts": 1}]


@pytest.mark.parametrize("name", SERVICES)
def test_bad_requests_get_an_error(name):
    bodies = [{"type": "delete", "key": 1}, {}, {"type": ["read"]}, {"type": "read"}]
    assert [service(name).handle("n0", body)["code"] for body in bodies] == [10, 12, 12, 10 if name == "lin-tso" else 12]
