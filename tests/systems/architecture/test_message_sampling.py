"""Where a window has too many messages, the viewer gets a fair sample of whole requests."""

import numpy as np
import pytest

from tests.systems.architecture.diagrams import built, clients, go, service
from tests.systems.architecture.observed import watch_calls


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


def test_rows_that_the_kernel_leaves_out_change_neither_the_segment_nor_the_digest():
    config = {"parts": [clients(5000, name="users"), clients(9000, name="bots"), service("app", cores=500)]}
    sampled, watched = built(config), built(config)
    watch_calls(watched)
    for second in (1, 2):
        assert go(sampled, second).cells.stride > go(watched, second).cells.stride == 1
        np.testing.assert_equal(sampled.tables(), watched.tables())
    assert sampled.trace.digest() == watched.trace.digest()
