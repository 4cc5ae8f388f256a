"""The stage of a replicated store: what each replica holds of each key is seen, and where they disagree."""

import json

import pytest

pytestmark = pytest.mark.slow

COPIES = """async ([nodes, complete]) => {
  const { replicaKeys } = await import("/static/distviz/systems/replicated_store/trace/copies.js");
  return Object.fromEntries(replicaKeys(nodes, complete));
}"""


def replica(number, store, state="up", **fields):
    """A replica as a frame holds it, with its store on its disk, too."""
    return {"id": f"replica-{number}", "role": "replica", "state": state, "fields": {"store": store, **fields}, "durable": {"store": store}}


def version(value, counter=1):
    """A Version on the wire."""
    return {"value": value, "tag": {"counter": counter, "by": "client-0", "number": 1}}


@pytest.fixture
def told(page, site):
    """What the browser makes of nodes."""
    page.goto(f"{site}/tests/front/charts/blank.html")
    return lambda *nodes, complete=False: page.evaluate(COPIES, [json.loads(json.dumps(nodes)), complete])


def standings(told, key):
    """How the value of `key` compares, for each replica that lists it."""
    return [held["standing"] for keys in told.values() for held in keys if held["key"] == key]


def test_a_missing_key_is_stale_only_if_every_replica_should_have_it(told):
    replicas = replica(0, {"x": version(5)}), replica(1, {"x": version(5)}), replica(2, {})
    assert standings(told(*replicas), "x") == ["same", "same"]
    assert standings(told(*replicas, complete=True), "x") == ["newest", "newest", "stale"]


def test_the_version_tag_decides_which_value_is_stale(told):
    found = told(replica(0, {"x": version(6), "y": version(1)}), replica(1, {"x": version(5, 2), "y": version(1)}), replica(2, {"x": version(6)}))
    assert standings(found, "x") == ["stale", "newest", "stale"] and standings(found, "y") == ["same", "same"]


def test_what_a_crashed_replica_has_on_its_disk_makes_no_disagreement_of_those_that_are_up(told):
    found = told(replica(0, {"x": version(5)}), replica(1, {"x": version(4, 2)}, state="down"), replica(2, {"x": version(5)}))
    assert standings(found, "x")[::2] == ["same", "same"]


def test_siblings_and_counters_are_told_by_their_values(told):
    siblings = {"values": [["client-0", 1, 10, "b"], ["client-1", 1, 11, "a"]], "seen": []}
    found = told(replica(0, {"x": siblings, "n": {"counts": [["client-0", 2], ["client-1", 3]]}}), replica(1, {"n": {"counts": []}}))
    assert {held["key"]: held["values"] for held in found["replica-0"]} == {"x": ["a", "b"], "n": [5]}
    assert standings(found, "n") == ["differs", "differs"]
