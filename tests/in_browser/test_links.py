"""A link is untrusted input, and one that was shared keeps opening."""

import json
import random
import time
import tracemalloc
import zlib
from base64 import urlsafe_b64encode
from copy import deepcopy
from pathlib import Path

import pytest

from simulator.browser_engine import links
from simulator.browser_engine.changes import applied, changes_between
from simulator.engine import ENGINE_VERSION
from simulator.scenarios.mistake import Mistake
from tests.in_browser.native import Worker

pytestmark = pytest.mark.slow

RAFT = "raft-first-election"
CHALLENGE = "raft-bug"
CRASH = {"at_ns": 1_000_000_000, "kind": "crash", "target": "server-2"}
SHARED = json.loads(Path(__file__).with_name("shared_links.json").read_text())
"""Links as they were first made. Add to them, but never regenerate one."""


def packed(content: bytes) -> str:
    return "raft." + urlsafe_b64encode(zlib.compress(content)).decode().rstrip("=")


def link(**fields) -> str:
    valid = links.link_to(links.builtin(RAFT)).model_dump(exclude_defaults=True)
    return packed(json.dumps(valid | fields, separators=(",", ":")).encode())


def refusal(text: str) -> Mistake:
    with pytest.raises(Mistake) as raised:
        Worker().connection.laboratory.lanes(text)
    return raised.value


def random_json(rng, depth):
    kind = rng.randrange(4) if depth else 0
    if kind == 0:
        return rng.choice([None, True, False, 0, 1, -1, 1.5, "", "0", "a"])
    return [random_json(rng, depth - 1) for _ in range(rng.randrange(3))] if kind == 1 else random_object(rng, depth - 1)


def random_object(rng, depth):
    return {name: random_json(rng, depth) for name in rng.sample(["a", "b", "0", ""], rng.randrange(5))}


def test_changes_reproduce_values_types_and_the_order_of_keys():
    for seed in range(600):
        rng = random.Random(seed)
        old, new = {"config": random_object(rng, 3)}, {"config": random_object(rng, 3)}
        before = json.dumps(old)
        changes = json.loads(json.dumps(changes_between(old, new)))
        assert json.dumps(applied(old, changes)) == json.dumps(new), seed
        assert json.dumps(old) == before
        assert changes_between(new, deepcopy(new)) == []


def test_arbitrary_changes_give_json_or_an_error():
    refused = 0
    for seed in range(600):
        rng = random.Random(seed)
        change = (rng.choices(["a", "b", "0", 0, 1, -1, 10**30], k=rng.randint(1, 3)), random_json(rng, 1))[: rng.randint(1, 2)]
        try:
            result = applied(random_object(rng, 3), [change])
        except Mistake:
            refused += 1
        else:
            assert json.loads(json.dumps(result)) == result and -1 not in change[0], seed
    assert 50 < refused < 550


@pytest.mark.parametrize("name", SHARED)
def test_a_shared_link_gives_its_run_or_says_why_it_may_not(name):
    worker, shared = Worker(), SHARED[name]
    page = worker.ask("GET", f"stages/{shared['link']}/")
    digests = [worker.connection.laboratory.finished(run["id"]).data.digest for run in page["runs"]]
    assert bool(page["link_notice"]) == (digests != shared["digests"])


def test_every_truncation_and_addition_is_damage():
    text = link(actions=[CRASH])
    cut = [text[:length] for length in range(len(text))]
    for damaged in [*cut, text + "AAAA", text + ".0", text[:20] + "<>/?" + text[20:], text + "é", text.replace("raft", "paxos", 1)]:
        assert refusal(damaged).sentence == links.DAMAGED, damaged


@pytest.mark.parametrize("field", [*links.Link.model_fields, "unknown"])
def test_a_wrong_type_is_damage(field):
    for value in (True, -1, 1.5, {"a": []}, [None], [[[]]], [[[True], 1]], "x" * 101, "\ud800", float("nan")):
        assert refusal(link(**{field: value})).sentence == links.DAMAGED, value


EXPENSIVE = {
    "too long": lambda: "raft." + "A" * links.MAX_LENGTH,
    "nested": lambda: packed(b"[" * 200_000),
    "long number": lambda: packed(b'{"seed":' + b"9" * 400_000 + b"}"),
    "repeated key": lambda: packed(b"{" + b"".join(b'"%d":0,' % key for key in range(20_000)) + b'"":0,' * 50_000 + b'"":0}'),
    "long path": lambda: link(changes=[[["a"] * 50_000, 1]]),
    "nested by changes": lambda: link(changes=[[["a"] * depth, {}] for depth in range(1, 400)]),
    "many errors": lambda: link(changes=[0] * 150_000),
    "many removals": lambda: link(changes=[[["a"], [0] * 50_000], *[[["a", 0]]] * 20_000]),
    "many errors in the scenario": lambda: link(changes=[[["actions"], [{}] * 100_000]]),
    "many unknown options": lambda: link(changes=[[["config"], dict.fromkeys(range(20_000), 0)]]),
    "long option": lambda: link(changes=[[["config", "ab" * 200_000], 1]]),
    "long action": lambda: link(actions=[CRASH | {"params": {"ab" * 200_000: 1}}]),
    "many actions": lambda: link(actions=[CRASH] * 201),
    "long run": lambda: link(changes=[[["duration_s"], 7_000_000]]),
}


@pytest.mark.proof_rows("many errors in the scenario", "many removals", "many unknown options")
@pytest.mark.parametrize("name", EXPENSIVE)
def test_an_expensive_link_is_refused_quickly(name):
    text, start = EXPENSIVE[name](), time.process_time()
    refusal(text)
    assert time.process_time() - start < 3
    assert len(text) <= links.MAX_LENGTH or name == "too long"


def test_a_decompression_bomb_is_not_unpacked():
    bomb = packed(b" " * 20_000_000)
    tracemalloc.start()
    try:
        assert refusal(bomb).status == 413
        assert tracemalloc.get_traced_memory()[1] < 3_000_000
    finally:
        tracemalloc.stop()


def test_a_link_of_another_version_says_so():
    def notice(text):
        return Worker().ask("GET", f"stages/{text}/")["link_notice"]

    assert notice(link()) is None
    assert f"engine version 1, and this is version {ENGINE_VERSION}" in notice(link(engine="1"))
    assert f"{RAFT} is not the same here" in notice(link(base="00000000"))
    attempt = links.decoded(Worker().ask("POST", f"challenges/{CHALLENGE}/runs/")["id"])
    assert attempt.notice() is None and CHALLENGE in attempt.but(base="00000000").notice()
    assert refusal(link(format="distviz-link/2", more=1)).sentence == links.NEWER
    assert "another version" in refusal(link(engine="9999", changes=[[["config", "new_option"], 1]])).sentence
    assert refusal(link(scenario="../gone")).status == 404
    assert notice(links.decoded(link(engine="1", base="00000000", actions=[CRASH])).parent().encoded()) is None


@pytest.mark.parametrize(("edit", "is_noticed"), [({"text": "Reworded"}, False), ({"duration_s": 77}, True), ({"actions": [CRASH]}, True)])
def test_only_an_edit_of_the_setup_outdates_a_scenarios_links(edit, is_noticed, tmp_path, monkeypatch):
    shared, file = links.decoded(link()), tmp_path / "edited.json"
    file.write_text(json.dumps(json.loads(links.builtin_files()[RAFT].read_bytes()) | edit))
    monkeypatch.setattr(links, "builtin_files", lambda: {RAFT: file})
    monkeypatch.setattr(links, "_fingerprint", links._fingerprint.__wrapped__)
    assert bool(shared.notice()) == is_noticed
