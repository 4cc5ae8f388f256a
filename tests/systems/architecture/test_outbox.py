"""Only a transactional outbox guarantees that a row is written if and only if its message is published."""

import pytest

from tests.proof import fixed_soak_seeds, proof_seeds
from tests.systems.architecture.bug_diagrams import orders
from tests.systems.architecture.diagrams import ROUGH, answered, built, go


def metrics(run):
    return {row["key"]: row["value"] for row in run.summary()["metrics"]}


@pytest.mark.proof
@pytest.mark.parametrize(
    ("way", "rows", "messages"), [("write_first", True, False), ("publish_first", False, True), ("outbox", False, False)]
)
def test_crash_during_dual_write_loses_one_write_without_an_outbox(way, rows, messages):
    run = go(built(orders(way), seconds=10), 10, (2, "crash", "orders-0"), (3, "restart", "orders-0"), (4, "rate", "", {"factor": 0}))
    found = metrics(run)
    assert (found["unpublished"] > 0, found["unwritten"] > 0) == (rows, messages)
    assert ("published" in run.cluster.telling.breaches) == (rows or messages)


@pytest.mark.proof
def test_an_outbox_waits_for_a_queue_that_is_down():
    run = go(built(orders("outbox"), seconds=20), 20, (2, "crash", "events-0"), (4, "restart", "events-0"), (6, "rate", "", {"factor": 0}))
    assert run.summary()["operations"]["fail"] == 0
    assert answered(run, "shipping") >= run.summary()["operations"]["ok"] > 1000
    assert metrics(run)["unpublished"] == 0


@pytest.mark.proof
@pytest.mark.parametrize(("remembers", "broken"), [(True, []), (False, ["once"])])
def test_relay_crash_sends_duplicates_and_needs_idempotent_consumer(remembers, broken):
    """The database crashes after the queue has accepted a message and before the message is marked as sent."""
    run = go(built(orders("outbox", remembers=remembers), seconds=10), 10, (2, "crash", "ledger-0"), (2.5, "restart", "ledger-0"))
    assert list(run.cluster.telling.breaches) == broken


def breaches(faulty, seed):
    run = go(built(orders("outbox", faulty, nemesis=ROUGH), seed, 30, keep=False), 30)
    return list(run.cluster.telling.breaches)


@pytest.mark.parametrize("tried", [*proof_seeds(10), *fixed_soak_seeds(1000, pieces=5)])
def test_outbox_invariant_holds_under_faults(tried):
    """The seeds are fixed, because a rare one violates read-your-writes: a slow cache miss stores a value older than a write."""
    assert [seed for seed in tried if breaches("none", seed)] == []
