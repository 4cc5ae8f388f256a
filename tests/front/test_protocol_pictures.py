"""The pictures of Paxos, Multi-Paxos, Raft, atomic commit and the store name each fault in words and explain every mark."""

import re

import pytest

from simulator.judges.consistency.anomalies import witnesses
from simulator.judges.consistency.history import of_rows
from simulator.scenarios import library, play
from tests.front.actor_picture import DESK, MOMENTS, SIZES, Probe
from tests.front.status_cases import scenario

SHORT_WORDS = {"a", "at", "by", "in", "is", "it", "ms", "no", "of", "on", "s", "to", "up", "op"}
"""Words of one or two letters that need no explanation; "op" is that of "no-op"."""
NAMES = re.compile(r"[a-cx-zA-E]")
"""Keys, and the values of Paxos."""


def named_kinds(legend):
    """The kinds of messages in a legend, where a request shares its entry with its reply."""
    entries = [line.split(" / ") for line in legend]
    abbreviated = {names[0] + ending for names in entries if names[-1] == "reply" for ending in ("Reply", "Response")}
    return abbreviated.union(*entries)


def unexplained_abbreviations(texts, legend):
    """The words in `texts` that a newcomer cannot read, even with the legend."""
    definitions = " ".join(line for line in legend if re.search(" = |: transaction", line))
    explained = set(re.findall(r"\b([a-z]+)\d+\b", definitions))
    found = []
    has_ballots = any(" = round " in line for line in legend)
    for text in (re.sub(r"\b\d+\.\d\b(?! ?m?s\b)", "", text) if has_ballots else text for text in texts):
        found += [word for word in re.findall(r"\b[A-Za-z]{1,2}\b", text) if word not in SHORT_WORDS and not NAMES.fullmatch(word)]
        found += [word for word in re.findall(r"\b[a-z]{1,2}\d+\b", text) if re.sub(r"\d+", "", word) not in explained]
        found += re.findall(r"\d+\.[a-z]\d+|\d+\.\d+(?![\d”]| ?m?s\b)|\+\d+$|\w+…", text)
        found += [] if any(line.startswith("A…, B…") for line in legend) else re.findall(r"\b[A-Z]\d+", text)
        found += [] if "x= write, x? read" in legend else re.findall(r"^\w[?=]$", text)
    return found


@pytest.mark.parametrize("text", ["Pm", "pr co", "c e", "told b5 commit +5", "x 0.452", "21.p0", "s0", "x = B4", "x?", "open tran…"])
def test_abbreviation_check_rejects_cryptic_text(text):
    assert unexplained_abbreviations([text], ["Prepare", "c0 = client-0"])


@pytest.mark.proof
@pytest.mark.soak_except(
    "paxos-duel-then", "multi-paxos-gap-then", "raft-stale-read-then", "commit-crash-all-voted-yes-then", "store-split-brain-then"
)
@pytest.mark.parametrize("shares", [pytest.param((), id="then"), pytest.param((0.031, 0.47, 1.09), id="around")])
@pytest.mark.parametrize("key", MOMENTS)
def test_picture_names_the_fault_and_explains_its_marks(page, site, key, shares):
    probe = Probe(page, site, key)
    key_s, expected = MOMENTS[key]
    for size in SIZES:
        moment = probe.look(size, key_s)
        # The colour of a card that has room only for its name is explained by the legend.
        cards = {node: text if " " in text else " ".join(moment["legend"]) for node, text in moment["cards"].items()}
        assert {node: cards[node] for node, pattern in expected.items() if not re.search(pattern, cards[node])} == {}, size
        looks = {key_s: moment} | {key_s * share: probe.look(size, key_s * share) for share in shares}
        for at_s, seen in looks.items():
            where = (size, at_s)
            assert unexplained_abbreviations(seen["texts"], seen["legend"]) == [], where
            assert seen["covered"] == [] and seen["colliding"] == [], where
            assert (seen["offWire"], seen["overlapping"]) == (0, 0), where
            assert seen["unexplained"] == [], (where, seen["legend"])
            assert not seen["linksDown"] or any(line.startswith("link down") for line in seen["legend"]), where
            if size == DESK:
                assert set(seen["kinds"]) <= named_kinds(seen["legend"]), where
            if key.startswith(("raft", "multi-paxos")):
                assert seen["logRows"] == sum(name.startswith("server") for name in cards), where


@pytest.mark.proof
@pytest.mark.soak_except("raft-config2")
@pytest.mark.parametrize(
    ("system", "config"),
    [
        ("paxos", {"together": True, "acceptors": 5}),
        ("multi_paxos", {"servers": 9}),
        ("raft", {}),
        ("two_phase_commit", {"protocol": {"name": "paxos_commit"}}),
        ("replicated_store", {"replication": {"name": "chain"}}),
    ],
)
def test_text_stays_readable_under_random_faults(page, site, system, config):
    nemesis = {"rate_per_s": 12, "mean_duration_ms": 200}
    probe = Probe(
        page,
        site,
        {
            "format": "distviz-scenario/1",
            "system": system,
            "title": "Random faults",
            "duration_s": 1.5,
            "seed": 5,
            "config": config | {"nemesis": nemesis},
        },
    )
    for size, at_s in zip(SIZES * 2, (0, 0.35, 0.55, 0.6, 0.87, 1, 1.25, 1.5), strict=True):
        seen = probe.look(size, at_s)
        assert (seen["covered"], seen["colliding"], seen["unexplained"]) == ([], [], []), (size, at_s)
        assert (seen["offWire"], seen["overlapping"]) == (0, 0), (size, at_s)
    seeks = [[*size, at_ms * 1_000_000] for size in (DESK, SIZES[-1]) for at_ms in (1400, 350, 870, 0)]
    assert probe.call("leftovers", seeks) == []


@pytest.mark.proof
@pytest.mark.parametrize("key", ["raft-stale-read", "multi-paxos-isolated-leader"])
def test_log_of_a_deposed_leader_does_not_look_like_the_leaders(page, site, key):
    probe = Probe(page, site, key)
    for size in SIZES:
        seen = probe.look(size, MOMENTS[key][0])
        [deposed] = [node for node, words in MOMENTS[key][1].items() if words == "old leader"]
        assert seen["badges"][deposed] == "failedSoft" and list(seen["badges"].values()).count("accent") == 1, size
        assert "leader" in seen["legend"] and any("old leader" in line for line in seen["legend"]), size


@pytest.mark.proof
def test_links_and_their_chips_are_not_hidden(page, site):
    assert Probe(page, site, "store-write-skew").look(SIZES[2], 2)["buried"] == 0
    assert not Probe(page, site, "store-cut-available").look(SIZES[2], 40)["chipsOverlap"]


@pytest.mark.proof
def test_legend_and_cards_show_nothing_from_after_the_cursor(page, site):
    duel = Probe(page, site, "paxos-duel")
    assert "Preempted" in named_kinds(duel.look(DESK, 1)["legend"]) - named_kinds(duel.look(DESK, 0.15)["legend"])
    assert "lost its disk" not in Probe(page, site, "paxos-lost-disk").look(DESK, 1.4)["cards"]["acceptor-1"]
    assert not any("stale read" in text for text in Probe(page, site, "raft-stale-read").look(DESK, 2.21)["texts"])


@pytest.mark.proof
@pytest.mark.parametrize(("key", "any_stale"), [("store-eventual", True), ("raft-stale-read", True), ("store-cut-consistent", False)])
def test_reads_marked_as_stale_are_those_that_the_checker_finds(page, site, key, any_stale):
    playing = play.prepare(library.builtin()[key])
    for _ in playing.segments():
        pass
    found = set(witnesses(of_rows(playing.told))["stale"])
    assert set(Probe(page, site, key).call("staleReads")) == found and bool(found) == any_stale


@pytest.mark.proof
def test_writes_of_two_clients_with_the_same_counter_look_different(page, site):
    texts = Probe(page, site, "raft-stale-read").look(DESK, 2.23)["texts"]
    assert len({text for text in texts if re.fullmatch("x=[A-F]40", text)}) == 2


@pytest.mark.proof
def test_cards_do_not_contradict_each_other(page, site):
    def cards(key):
        return Probe(page, site, key).look(DESK, MOMENTS[key][0])["cards"]

    assert all("diverged" in text for node, text in cards("store-cut-available").items() if node.startswith("replica"))
    assert not re.search("stale|newest", " ".join(text for node, text in cards("store-split-brain").items() if node.startswith("replica")))
    assert "19 entries behind" in cards("multi-paxos-isolated-leader")["server-2"]
    assert cards("commit-three-phase-cut-in-two")["coordinator-0"].count("a1") == 1


@pytest.mark.proof
def test_value_given_by_a_user_is_not_shortened(page, site):
    write = {"at_ns": 100_000_000, "kind": "write", "target": "client-0", "params": {"key": "x", "value": "3.14"}}
    document = {
        "format": "distviz-scenario/1",
        "system": "replicated_store",
        "title": "One write",
        "duration_s": 1,
        "seed": 1,
        "config": {"replicas": 3, "clients": 1, "keys": 1, "read_share": 1},
        "actions": [write],
    }
    assert "x = “3.14”" in Probe(page, site, document).look(DESK, 0.9)["cards"]["replica-0"]


@pytest.mark.proof
def test_an_isolated_candidate_keeps_its_text_on_a_phone(page, site):
    probe = Probe(page, site, scenario("raft", 2, {"servers": 5}, (0, "isolate", "server-0")))
    assert re.search(r"candidate.*term \d+.*no.*quorum", probe.look((372, 440), 1.9)["cards"]["server-0"])
