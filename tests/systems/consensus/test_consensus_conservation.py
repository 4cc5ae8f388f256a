"""Every operation, message and transaction ends in exactly one reported outcome, whatever the nemesis does."""

from collections import Counter

import pytest

from tests.systems.consensus.traces import SEEDS, having, setups, traced

pytestmark = pytest.mark.slow


@pytest.mark.soak_except(
    "raft-1 seed",
    "paxos-1 seed",
    "multi_paxos-1 seed",
    "paxos-commit-1 seed",
    "three-phase-1 seed",
    "dynamo-1 seed",
    "abd-1 seed",
    "causal-1 seed",
    "chain-1 seed",
    "transactions-1 seed",
)
@pytest.mark.parametrize("seeds", SEEDS)
@pytest.mark.parametrize("name", setups())
def test_every_operation_and_message_has_one_outcome(name, seeds):
    for seed in seeds:
        run = traced(name, seed)
        ended = [row["id"] for row in run.operation_rows if row["outcome"]]
        assert len(ended) == len(set(ended))
        assert run.operations and sorted(row["id"] for row in run.operations) == list(range(len(run.operations)))
        reported = run.summary["operations"]
        assert Counter(row["outcome"] or "open" for row in run.operations) == +Counter(reported)
        sampled = [sum(sample[key] for sample in run.samples) for key in ("ok", "failed", "unknown")]
        assert sampled == [reported[key] for key in ("ok", "fail", "info")]

        fates, totals = Counter(run.fates.values()), dict(run.summary["messages"])
        assert totals.pop("sent") == len(run.fates)
        assert totals == {fate: fates.pop(fate, 0) for fate in totals}
        assert run.samples[-1]["in_flight"] == fates.total()


@pytest.mark.parametrize("seeds", SEEDS)
@pytest.mark.parametrize("name", setups())
def test_an_operation_is_open_only_while_its_client_waits_for_it(name, seeds):
    for seed in seeds:
        run = traced(name, seed)
        ((_end_ns, nodes),) = run.states([run.end_ns])
        running = [node for node in nodes if node["is"] in ("up", "paused")]
        waiting = {node["id"] for node in having(running, "client") if node.get("pending") or node.get("current")}
        waiting |= {node["id"] for node in having(running, "proposer") if node["operation"] is not None and node["learned"] is None}
        assert {row["client"] for row in run.operations if row["outcome"] is None} == waiting


@pytest.mark.parametrize("seeds", SEEDS)
@pytest.mark.parametrize("name", setups("two_phase_commit"))
def test_every_transaction_is_committed_aborted_or_undecided(name, seeds):
    for seed in seeds:
        run = traced(name, seed)
        begun = {(txn, entry["request"]) for row in run.changed("open") for txn, entry in row["value"].items() if entry["client"]}
        assert len({request for _txn, request in begun}) == len(begun), "a request that is delivered twice is executed once"
        committed, aborted, undecided = (run.metrics[key] for key in ("committed", "aborted", "undecided"))
        assert committed + aborted + undecided == len(begun)
        clients = run.summary["operations"]
        assert clients["ok"] <= committed <= clients["ok"] + clients["info"] + clients["open"]
        commits = {txn for row in run.changed("decided") for txn, end in row["value"].items() if end["decision"] == "commit"}
        assert [txn for txn, request in begun if txn in commits and run.operations[request]["outcome"] == "fail"] == []
        assert clients["fail"] <= aborted and undecided <= clients["info"] + clients["open"]
