"""Every job, task, attempt and record ends in exactly one reported outcome."""

import re

import pytest

from simulator.engine.nemesis import PALETTE
from simulator.scenarios.library import builtin
from simulator.scenarios.play import prepare
from simulator.studies.hunt.search import with_nemesis
from simulator.systems.map_reduce import attempts
from simulator.systems.map_reduce.texts import GETTYSBURG
from tests.proof import fixed_soak_seeds, seeds
from tests.systems.map_reduce.running import document, output, rough

pytestmark = pytest.mark.slow

SCENARIOS = [key for key, scenario in builtin().items() if scenario.system == "map_reduce" and scenario.options.faulty == "none"]
OUTCOMES = ("succeeded", "killed", "failed", "lost", "abandoned", "unfinished")
LINES = [len(re.findall(r"[A-Za-z]+", line)) for line in GETTYSBURG.splitlines()]


def assert_conserved(scenario, seed: int) -> bool:
    """Returns whether the last job is done."""
    playing = prepare(scenario, seed, keep=False)
    playing.rush()
    cluster, config = playing._simulation.cluster, scenario.options
    summary = playing._simulation.summary()
    metrics = {metric["key"]: metric["value"] for metric in summary["metrics"]}
    assert metrics["attempts"] == sum(metrics[outcome] for outcome in OUTCOMES), seed
    assert sum(summary["operations"].values()) == cluster.of("client")[0].submitted, seed
    assert metrics["won"] <= metrics["copies"] and metrics["records"] <= metrics["pairs"], seed
    for master in cluster.of("master"):
        for task in (*master.job.maps, *master.job.reduces) if hasattr(master, "job") and master.phase in ("map", "reduce") else ():
            assert task.waiting + bool(task.running) + task.done == 1, (seed, task.kind, task.number)
    if cluster.of("client")[0].outcome != "done":
        return False
    words = config.splits * config.input.records if config.input.name in ("drawn", "words") else sum(LINES)
    if config.crashing_record:
        words -= LINES[config.crashing_record - 1]
    assert (metrics["maps"], metrics["reduces"], metrics["skipped"]) == (config.splits, config.reducers, bool(config.crashing_record)), seed
    assert sum(output(cluster).values()) == metrics["pairs"] == words, seed
    return True


@pytest.mark.proof_rows("mapreduce-slow-disk", "mapreduce-skewed-key")
@pytest.mark.soak_except(
    "mapreduce-slow-disk",
    "mapreduce-word-count",
    "mapreduce-lost-output",
    "mapreduce-crashing-record",
    "mapreduce-master-dies",
    "mapreduce-out-of-reach",
)
@pytest.mark.parametrize("key", SCENARIOS)
def test_conservation_in_scenario_and_hunt(key):
    assert_conserved(builtin()[key], 1)
    for seed in range(1, 4):
        assert_conserved(with_nemesis(builtin()[key]), seed)


@pytest.mark.parametrize("some", [*seeds(2, 0), *fixed_soak_seeds(40)])
@pytest.mark.parametrize("skipping", [False, True])
def test_conservation_under_all_faults(skipping, some):
    config = rough(faults=tuple(PALETTE), rate_per_s=1)
    if skipping:
        config |= {"crashing_record": 13, "failures": config["failures"] | {"skip_records": True}}
    done = [assert_conserved(document(config, 40), seed) for seed in some]
    assert sum(done) >= 0.6 * len(done)


def test_attempt_without_outcome_is_detected(monkeypatch):
    def lose_silently(master, host):
        for attempt in list(host.attempts.values()):
            master.job.end(attempt)
            master.job.wait(attempt.task)

    monkeypatch.setattr(attempts, "lose_attempts", lose_silently)
    with pytest.raises(AssertionError):
        assert_conserved(builtin()["mapreduce-lost-output"], 1)
