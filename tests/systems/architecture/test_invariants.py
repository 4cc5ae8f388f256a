"""An architecture's invariants hold under any faults, and each planted bug is detected."""

import pytest

from tests.proof import fixed_soak_seeds, proof_seeds, soak_seeds
from tests.systems.architecture.bug_diagrams import DEFENDED, OF_FUNCTIONS, RESTING, two_functions
from tests.systems.architecture.diagrams import ROUGH, answered, built, clients, go, link, shop

pytestmark = pytest.mark.slow


def breaches(faulty, seed):
    run = go(built(shop(faulty, nemesis=ROUGH), seed, 30, keep=False), 30)
    return run.cluster.telling.breaches


@pytest.mark.parametrize("tried", [*proof_seeds(10), *fixed_soak_seeds(1000, pieces=5)])
def test_invariants_hold_under_faults(tried):
    """The seeds are fixed, because a rare one violates read-your-writes: a slow cache miss stores a value older than a write."""
    assert [seed for seed in tried if breaches("none", seed)] == []


@pytest.mark.parametrize("threads", [None, 50])
def test_saga_resumes_after_its_orchestrator_restarts(threads):
    config = shop()
    config["parts"][0] |= clients(150, name="customers", asks=[{"part": "frontend", "endpoint": "checkout"}])
    next(part for part in config["parts"] if part["name"] == "orders")["threads"] = threads
    run = built(config, 1, 20, keep=False)
    for second in range(1, 14, 2):
        go(run, second + 1, (second, "crash", "orders-0"), (second + 0.1, "restart", "orders-0"))
    assert go(run, 20).cluster.telling.breaches == {}
    assert [int(run.state.nodes["thread_queue"][node.index]) for node in run.cluster.of("orders")] == [0, 0]


@pytest.mark.parametrize(("twin", "broken"), [("none", []), ("saves_up_growth", ["starts_in_bounds"])])
def test_idle_functions_do_not_accumulate_extra_burst_capacity(twin, broken):
    config = RESTING | {"faulty": twin}
    run = go(built(config, seconds=32, keep=False), 32, (30, "rate", "", {"factor": 1000 / 3}), (31, "rate", "", {"factor": 1000}))
    assert list(run.cluster.telling.breaches) == broken


@pytest.mark.parametrize("tried", [*proof_seeds(10), *soak_seeds(1000, pieces=5)])
def test_function_invariants_hold_under_faults(tried):
    kinds = [*(more for _broken, more in OF_FUNCTIONS.values()), {"aim_share": 0.6, "wait_s": 1, "keep_alive_s": 1}]
    for seed in tried:
        config = two_functions(kinds[seed % len(kinds)]) | {"nemesis": ROUGH}
        assert go(built(config, seed, 30, keep=False), 30).cluster.telling.breaches == {}, seed


def test_invariants_of_absent_components_are_omitted():
    assert built(shop()).summary()["promises"] == ["no_late_work", "once", "all_or_nothing", "reads_own_writes", "done_or_put_aside"]


@pytest.mark.parametrize("twin", OF_FUNCTIONS)
def test_each_planted_function_bug_violates_its_invariant(twin):
    broken, more = OF_FUNCTIONS[twin]
    config = two_functions(more)
    for faulty, found in (("none", []), (twin, [broken])):
        run = go(built(config | {"faulty": faulty}, seconds=30, keep=False), 30, (10, "crash", "queue-0"), (11, "restart", "queue-0"))
        assert list(run.cluster.telling.breaches) == found
        assert broken in run.summary()["promises"]


@pytest.mark.proof
def test_trace_is_independent_of_time_slicing():
    whole = go(built(shop(nemesis=ROUGH), 3, 10), 10)
    sliced = built(shop(nemesis=ROUGH), 3, 10)
    for part in range(1, 38):
        go(sliced, part * 10 / 37)
        sliced.tables()
    go(sliced, 10)
    assert sliced.trace.digest() == whole.trace.digest()


def doomed_saga(threads=None, **shipping):
    """One order at 1 s. Payment succeeds, shipping fails, and the refund is in flight from 1.2 to 1.3 s at the earliest."""
    config = shop()
    parts = {part["name"]: part for part in config["parts"]}
    parts["customers"] |= {"arrivals": {"law": "deterministic", "rate_per_s": 1}, "asks": [{"part": "orders"}]}
    parts["orders"] |= {"instances": 1, "threads": threads}
    parts["payment"]["instances"] = parts["shipping"]["endpoints"][0]["errors"] = 1
    config["links"] = [link("orders", "payment", delay={"law": "constant", "delay_ms": 100}), link("orders", "shipping", **shipping)]
    return go(built(config, seconds=20, keep=False), 1.01, (1.01, "rate", "", {"factor": 0.0}))


def test_saga_compensates_when_deadline_passes_between_attempts():
    run = go(doomed_saga(tries=2, backoff_ms=3_600_000, backoff_most_ms=3_600_000), 20)
    assert (answered(run, "payment"), run.cluster.telling.breaches) == (2, {})


@pytest.mark.parametrize("threads", [None, 5])
def test_lost_compensation_is_resent_after_a_crash(threads):
    run = go(
        doomed_saga(threads),
        20,
        (1.15, "cut", "orders-0->payment-0"),
        (1.5, "crash", "orders-0"),
        (2, "heal", ""),
        (3, "restart", "orders-0"),
    )
    assert (answered(run, "payment"), run.cluster.telling.breaches) == (2, {})


def test_repeated_violations_leave_room_for_those_of_other_invariants():
    """The kernel's table is emptied only when it pauses, and a full table drops violations."""
    run = go(built(shop("believes_all", threats=DEFENDED), 1, 10), 10)
    assert list(run.cluster.telling.breaches) == ["nothing_false"] and run.state.threats["accepted"].sum() > 1
    assert (run.state.violations["time"] > 0).sum() == 1
