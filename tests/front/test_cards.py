"""What a node's card shows: the status word and the committed log come from the fields that the system declares."""

import json

import pytest

from tests.front.blank_page import open_blank

ASK = """async ([node, declared]) => {
  const { rowsOf, statusOf } = await import("/static/distviz/marks/fields.js");
  const hues = { names: [], index: new Map(), ...declared };
  return [statusOf(node.fields, hues), rowsOf(node, hues).map(({ name, committed }) => [name, committed])];
}"""
FIELDS = {"mode": "quick", "role_now": "leader", "commit_index": 3, "safe": 2}


@pytest.fixture
def card(page, site):
    """card(**declared) -> (status, {row name: commit index}) for a node with FIELDS, given its system's declarations."""
    open_blank(page, site)

    def ask(**declared):
        status, rows = page.evaluate(ASK, [{"role": "server", "state": "up", "fields": FIELDS, "durable": {}}, declared])
        return status and status["value"], dict(rows)

    return ask


@pytest.mark.proof
def test_status_and_commit_index_use_declared_fields(card):
    status, rows = card(status=["nothing_yet", "role_now"], committed=["safe"])
    assert status == "leader" and set(rows.values()) == {2}
    assert "role_now" not in rows and "mode" in rows, json.dumps(rows)


def test_undeclared_fields_fall_back_to_default_names(card):
    for declared in ({}, {"status": None, "committed": None}):
        status, rows = card(**declared)
        assert status == "quick" and set(rows.values()) == {3}


def test_card_shows_first_three_declared_fields_in_order(card):
    named = ["safe", "no_such_field", "commit_index", "role_now", "mode"]
    assert list(card(cards={"server": named})[1]) == ["safe", "commit_index", "role_now"]
    assert card(cards={"client": named}) == card(cards={}) == card()


def test_status_and_commit_index_can_be_disabled(card):
    status, rows = card(status=[], committed=[])
    assert status is None and set(rows.values()) == {None} and set(rows) == set(FIELDS)
