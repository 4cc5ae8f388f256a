"""Where a window has too many messages, the viewer gets a fair sample of whole requests."""

import pytest

from tests.systems.architecture.diagrams import built, clients, go, service


def test_client_groups_are_sampled_in_proportion_and_labelled():
    run = go(built({"parts": [clients(1000, name="users"), clients(3000, name="bots"), service("app")]}), 1)
    tables = run.tables()
    senders = tables["messages"]["src"].tolist()
    assert tables["meta"]["messages"]["stride"] > 1
    assert senders.count(1) / senders.count(0) == pytest.approx(3, rel=0.15)
    assert [kind["name"] for kind in run.summary()["requests"]] == ["users: request", "bots: request"]


def test_first_request_is_kept_whole_even_above_the_window_limit():
    chatty = {"kind": "service", "name": "app", "endpoints": [{"steps": [{"do": "call", "part": "other", "times": 500}]}]}
    assert len(go(built({"parts": [clients(10), chatty, service("other")]}), 1).tables()["bodies"]) == 2 * 501
