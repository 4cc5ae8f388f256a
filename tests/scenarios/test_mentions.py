"""Glossary terms are found in running text, in both languages, and ordinary words are not."""

import pytest

from simulator.scenarios.concepts import concepts
from simulator.scenarios.mentions import phrases, pieces
from tests.builtin import builtin


def linked(text, tags=()):
    return [(part, key) for part, key in pieces(text, tags) if key]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("A quorum, then another quorum.", [("quorum", "quorum")]),
        ("Two Network Partitions.", [("Network Partitions", "network-partition")]),
        ("Multi-Paxos and Paxos Commit", [("Multi-Paxos", "multi-paxos"), ("Paxos Commit", "paxos-commit")]),
        ("two phase commit (2PC)", [("two phase commit", "two-phase-commit")]),
        ("2 s 时发生网络分区，Raft选出新领导者。", [("网络分区", "network-partition"), ("Raft", "raft")]),
        ("改用一致性哈希", [("一致性哈希", "consistent-hashing")]),
    ],
)
def test_the_first_and_longest_mention_is_found(text, expected):
    assert linked(text) == expected


@pytest.mark.parametrize(
    "text",
    [
        "a draft of the rafting plan",
        "a cap on capacity",
        "dos and don'ts",
        "etcd and NGINX",
        "Requests are queueing for security checks.",
        "raft-0, my-raft, /raft/ and raft.json",
        "复制这个链接，请求在排队",
        "the session timeout",
        "a timeout and a snapshot of the cache",
        "",
        "İ ſaga",
    ],
)
def test_ordinary_words_and_names_are_not_terms(text):
    assert linked(text) == []


def test_an_ambiguous_word_counts_in_a_scenario_about_its_concept():
    assert linked("cache-0 is a cache", ["caching"]) == [("cache", "caching")]
    assert linked("The session timeout expires.", ["timeout"]) == []


@pytest.mark.proof
def test_pieces_add_up_to_every_built_in_text():
    for document in builtin().values():
        for language in ("en", "zh-hans"):
            text = document.told(language)["text"]
            assert "".join(part for part, _key in pieces(text, document.concepts or ())) == text


def test_every_listed_name_leads_to_its_concept():
    for key, names in phrases().also.items():
        assert key in concepts() and [linked(name, [key]) for name in names] == [[(name, key)] for name in names]
    assert [name for name in phrases().tagged_only if linked(name) or not linked(name, concepts())] == []
