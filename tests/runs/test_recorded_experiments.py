"""Experiments with recorded traffic: each seed resamples a new day, and a cell's run replays exactly the day that was measured."""

import io

import pytest

from simulator.runs.access import Who
from simulator.runs.experiments.creation import create_experiment, run_cell
from simulator.runs.experiments.presentation import experiment_json
from simulator.runs.models import Experiment, Recording
from simulator.runs.recordings.storage import described
from simulator.runs.runs import worker as run_worker
from simulator.runs.runs.creation import create_run
from tests.runs.files import store_recording
from tests.runs.study_steps import step_experiment

pytestmark = pytest.mark.django_db
LOG = "time,work\n" + "".join(f"{number * number % 997 / 50:.3f},{1 + number % 7}\n" for number in range(600))
WANTED = {"axes": [{"path": "servers.0.count", "values": [2]}], "seeds": 2}


@pytest.fixture
def recording(who) -> Recording:
    return store_recording(
        io.BytesIO(LOG.encode()), "log.csv", {"format": "csv", "time": "time", "demand": "work", "demand_factor": 0.005}, "A log", who
    )


def computed(recording: Recording, who: Who, steps: list, **changes: object) -> Experiment:
    made = create_experiment(described(recording)["document"], who, WANTED | changes)
    steps.append((made.pk, made.generation))
    while steps:
        step_experiment(*steps.pop())
    made.refresh_from_db()
    assert made.state == "done"
    return made


@pytest.mark.proof
def test_each_seed_resamples_a_day_that_a_run_replays(recording, who, experiment_steps):
    experiment = computed(recording, who, experiment_steps)
    cell = experiment.cells.get()
    assert cell.records[0]["sent"] != cell.records[1]["sent"] and cell.facts["latency_ms"]["mean"]["half"] > 0
    run, _at_ns = run_cell(cell, who, seed=2)
    run_worker.execute(run.pk, "task")
    run.refresh_from_db()
    assert run.summary["sent"] == cell.records[1]["sent"]
    assert run.summary["latency_ms"]["mean"] == pytest.approx(cell.records[1]["mean_ms"])
    said = experiment_json(experiment, who)["assumptions"]
    assert any("Each seed generates new traffic" in line for line in said)
    assert any("The intervals cover 95 % of the resampled recordings" in line for line in said)
    assert not any("day" in line.lower() for line in said), "a log may be minutes long"


def test_recording_is_replayed_exactly_without_resampling(recording, who, experiment_steps):
    experiment = computed(recording, who, experiment_steps, config={"arrivals": {"resampled": False}, "strategy": {"name": "round_robin"}})
    cell = experiment.cells.get()
    assert [record["sent"] for record in cell.records] == [600, 600] and cell.facts["latency_ms"]["mean"]["half"] == 0
    assert any("do not apply to other periods" in assumption for assumption in experiment_json(experiment, who)["assumptions"])


@pytest.mark.proof
def test_a_run_replays_exactly(recording, who):
    run = create_run(described(recording)["document"], who)
    run_worker.execute(run.pk, "task")
    run.refresh_from_db()
    assert run.summary["sent"] == 600
