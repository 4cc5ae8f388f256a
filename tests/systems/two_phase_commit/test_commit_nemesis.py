"""Atomic commit with everything breaking: many seeds of each protocol keep every promise."""

import pytest

from simulator.engine.system import registered
from tests.proof import fixed_soak_seeds, seeds
from tests.systems.two_phase_commit.hunting import CRASHES, EVERYTHING, PROTOCOLS, hunt
from tests.systems.two_phase_commit.single import Told, document

pytestmark = pytest.mark.slow

FACTS = registered()["two_phase_commit"]
SOMETIMES = {one.key for one in FACTS.actors.properties if not one.always}
many_seeds = pytest.mark.parametrize("tried", seeds(20, 0, soak=1000))


@pytest.mark.proof
@many_seeds
@pytest.mark.parametrize("presume", ["presumed_nothing", "presumed_abort", "presumed_commit"])
def test_two_phase_commit_keeps_every_promise_whatever_breaks(presume, tried):
    broken, reached = hunt(PROTOCOLS[presume], tried)
    assert broken == {}
    assert set(reached) == SOMETIMES, "and all that can come about does"


@pytest.mark.proof
@many_seeds
def test_paxos_commit_keeps_every_promise_whatever_breaks(tried):
    broken, reached = hunt(PROTOCOLS["paxos_commit"], tried)
    assert broken == {}
    assert set(reached) == SOMETIMES - {"told_by_another"}, "participants ask coordinators only"


@many_seeds
def test_three_phase_commit_keeps_every_promise_while_nodes_only_crash(tried):
    broken, reached = hunt(PROTOCOLS["three_phase"], tried, CRASHES)
    assert broken == {}
    assert set(reached) == SOMETIMES


@pytest.mark.proof
def test_a_branch_that_nobody_asked_to_vote_may_be_let_go_and_made_again():
    """The first branch ends with an abort and the second one commits: only the second was named in Prepare."""
    cut = [(1, "cut", "participant-0->coordinator-0", {}), (500, "mend", "participant-0->coordinator-0", {})]
    patience = {"idle_timeout_ms": 40, "resend_ms": 200}
    told = Told(document({"coordinators": 2, "participants": 2, "keys": 100, "clients": {"law": "closed", "clients": 2, "think_ms": 2}, **patience}, 1, cut))
    ends = [(txn, end["decision"]) for row in told.rows["changes"] if (row["node"], row["field"]) == ("participant-0", "decided")
            for txn, end in list(row["value"].items())[-1:]]
    again = {txn for txn, decision in ends if decision == "abort"} & {txn for txn, decision in ends if decision == "commit"}
    assert again and told.summary["breaches"] == []


@pytest.mark.proof
def test_three_phase_commit_is_broken_by_a_network_that_is_cut():
    """Skeen 1981 asks for a network that does not fail; this is the protocol's limit, not a bug of ours."""
    hunts = (hunt(PROTOCOLS["three_phase"], [seed], ["partition", "isolate"]) for seed in range(1, 301))
    assert any("atomicity" in violated for broken, _reached in hunts for violated in broken.values())


@pytest.mark.parametrize("tried", [*seeds(5, 0), *fixed_soak_seeds(40)])
@pytest.mark.parametrize("locking", ["ordered", "timeout"])
@pytest.mark.parametrize("protocol", ["presumed_abort", "presumed_commit", "paxos_commit"])
def test_every_shape_keeps_every_promise(protocol, locking, tried):
    """More nodes, slow disks, lost and doubled messages, crashes by chance at all points."""
    shape = {"coordinators": 2, "participants": 3, "keys": 2, "keys_per_participant": 2, "locking": locking, "disk": {"fsync_ms": 2},
             "vote_timeout_ms": 40, "doubt_timeout_ms": 40, "client_timeout_ms": 200, "transactions": 10,
             "network": {"delay": {"law": "exponential", "minimum_ms": 0.5, "mean_ms": 3}, "loss": 0.05, "duplicate": 0.05, "reorder": 0.1},
             "crashes": {"before_prepare": 0.05, "all_voted_yes": 0.05, "decision_logged": 0.05, "some_told": 0.05, "restart_after_ms": 20}}
    broken, reached = hunt({**PROTOCOLS[protocol], **shape}, tried, duration_s=0.5)
    assert broken == {} and reached["a_commit"] > 0.75 * len(tried)


def test_all_faults_are_among_those_that_break_everything():
    assert set(EVERYTHING) | set(FACTS.actors.refuses) >= {"crash", "pause", "partition", "lose", "restart_wiped"}
