"""The pictures of the consensus protocols leave out idle parts, and tell ballots apart."""

import re

import pytest

from simulator.scenarios.library import builtin
from tests.front.actor_picture import DESK, Probe

pytestmark = pytest.mark.proof


def test_figure_8_has_no_administrator_and_a_column_for_each_entry(page, site):
    probe = Probe(page, site, "raft-figure-8-broken")
    for at_s in (0, 3.2):
        seen = probe.look(DESK, at_s)
        assert seen["cards"]["administrator-0"] == ""
        header = seen["texts"][seen["texts"].index("log index") + 1 : seen["texts"].index("log index") + 5]
        assert [text.removeprefix("≠ ") for text in header] == ["1", "2", "3", "server-0"]


@pytest.mark.parametrize(
    "work",
    [{"actions": [{"at_ns": 900_000_000, "kind": "exclude", "target": "server-1"}]}, {"config": {"change_every_s": 0.9}}],
    ids=["action", "option"],
)
def test_administrator_with_work_is_there_from_the_start(page, site, work):
    document = builtin()["raft-first-election"].document() | {"duration_s": 1, "beats": None, "actions": []} | work
    assert "administrator-0" in Probe(page, site, document).look(DESK, 0)["cards"]["administrator-0"]


def test_ballots_of_one_round_read_differently(page, site):
    seen = Probe(page, site, "paxos-duel").look(DESK, 0.15)
    assert [re.search(r"ballot ([\d.]+)", seen["cards"][f"proposer-{nth}"])[1] for nth in (0, 1)] == ["1.0", "1.1"]
    assert "ballot 1.1 = round 1 of proposer-1" in seen["legend"]
