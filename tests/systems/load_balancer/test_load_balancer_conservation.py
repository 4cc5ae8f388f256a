"""Each request ends in exactly one reported outcome, and the summary adds up, under random faults."""

from collections import Counter

import pytest

from tests.systems.load_balancer.faulty_runs import SEEDS, faulty_run

pytestmark = pytest.mark.slow


@pytest.mark.proof
@pytest.mark.parametrize("some", SEEDS)
def test_each_request_is_exported_once_with_one_outcome(some):
    for seed in some:
        run = faulty_run(seed)
        numbers = sorted(row["k"] for row in run.requests)
        assert len(set(numbers)) == len(numbers) == run.keyframe["totals"]["sent"], seed
        regular = [k for k in numbers if k < 1 << 40]
        assert regular == list(range(len(regular))), seed
        assert len({(row["k"], row["attempt"]) for row in run.attempts}) == len(run.attempts), seed
        assert all(row["done_ns"] is not None for row in run.requests if row["outcome"] != "in_system"), seed
        reported = run.keyframe["totals"] | {"in_system": run.keyframe["in_system"], "sent": 0}
        assert Counter(row["outcome"] for row in run.requests) == +Counter(reported), seed


@pytest.mark.parametrize("some", SEEDS)
def test_the_summary_adds_up(some):
    for seed in some:
        summary = faulty_run(seed).summary
        for part in (summary, *summary.get("classes", ())):
            assert part["sent"] == part["ok"] + part["failed"] + part["in_system"] and part["in_system"] >= 0, seed
            assert part["failed"] == sum(part["outcomes"].values()), seed
            assert part["latency_ms"]["count"] == part["ok"], seed
        for name in ("sent", "ok", "failed", "in_system"):
            assert sum(part[name] for part in summary.get("classes", [summary])) == summary[name], (seed, name)
        assert all(0 <= server["utilisation"] <= 1 + 1e-9 for server in summary["servers"] if server["utilisation"] is not None), seed
        assert not (summary["in_system"] and "all " in summary["service"]), seed


@pytest.mark.parametrize("some", SEEDS)
def test_the_samples_add_up(some):
    for seed in some:
        in_system = 0
        for sample in faulty_run(seed).samples:
            in_system += sample["sent"] - sample["ok"] - sample["failed"]
            assert sample["in_system"] == in_system and sample["queued"] == sum(sample["servers"]), (seed, sample)


@pytest.mark.soak
def test_the_random_setups_reach_every_outcome_of_a_request():
    seen = {row["outcome"] for seed in range(1, 41) for row in faulty_run(seed).requests}
    assert seen >= {
        "in_system",
        "ok",
        "timeout",
        "crashed",
        "refused",
        "rejected",
        "no_server",
        "overflow",
        "limited",
        "shed",
        "dropped",
        "lost",
    }
