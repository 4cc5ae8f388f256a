"""A naive recount of a run's metrics from its trace rows agrees with the summary and the gauges."""

from math import isnan

import pytest

from simulator.engine.chronicle import Chronicle
from simulator.engine.clock import S
from simulator.scenarios.play import prepare
from simulator.systems.federated_learning import measures, privacy
from tests.proof import fixed_soak_seeds, proof_seeds
from tests.systems.federated_learning.learning import SMALL, document

ROUGH = SMALL | {
    "nemesis": {"rate_per_s": 2, "mean_duration_ms": 300, "spare": "nobody", "faults": ["crash", "pause", "cut", "lose"]},
    "devices": {"dropout": 0.1},
}
KINDS = [{"needed": 4}, {"privacy": {"protection": "noise", "noise": 2}}, {"fraction": 0.6, "privacy": {"protection": "clip"}}]


def read(scenario):
    """Returns (trace, every eleventh sample, summary metrics)."""
    playing, story, samples = prepare(scenario), Chronicle(scenario.facts), []
    playing._simulation.recording.at_most = None
    for segment in playing.segments():
        story.add(segment.keyframe, segment.tables)
        columns = segment.tables["samples"]
        samples += [{name: column[row] for name, column in columns.items()} for row in range(0, len(columns["t_ns"]), 11)]
    return story.finish(), samples, {metric["key"]: metric["value"] for metric in playing.summary()["metrics"]}


def attempts(story, until_ns):
    """For each attempt at a round, yields (operation, clients selected, clients whose update arrived during the attempt)."""
    updates = [event for event in story.events() if event.kind == "Update" and event.at_ns <= until_ns]
    for operation in (operation for operation in story.operations if operation["invoked_ns"] <= until_ns):
        asked = [m for m in story.messages() if m.kind == "Train" and m.sent_ns == operation["invoked_ns"]]
        ended = min([until_ns, *([] if operation["completed_ns"] is None else [operation["completed_ns"]])])
        heard = {
            event.src
            for event in updates
            if event.body["began_ns"] == asked[0].body["began_ns"]
            and event.at_ns <= ended
            and "stale" not in dict(story.changes.get(event.id, ()))
        }
        yield operation, len(asked), len(heard)


def sent_bytes(story, until_ns):
    return sum(message.body["weights"]["bytes"] for message in story.messages() if message.sent_ns <= until_ns)


def check(seed):
    scenario = document(ROUGH | KINDS[seed % len(KINDS)], 7, seed=seed)
    story, samples, found = read(scenario)
    rows = list(attempts(story, 7 * S))
    done = [operation for operation, _asked, _heard in rows if operation["outcome"] == "ok"]
    assert (found["rounds"], found["selected"], found["bytes"]) == (len(done), sum(row[1] for row in rows), sent_bytes(story, 7 * S))
    assert found["counted"] == sum(heard for operation, _asked, heard in rows if operation["outcome"] == "ok")
    assert found["missed"] == sum(asked - heard for operation, asked, heard in rows if operation["outcome"] in ("ok", "fail"))
    assert found["discarded"] == sum({"fail": heard, "info": asked}.get(operation["outcome"], 0) for operation, asked, heard in rows)
    assert found["stale"] == sum(event.kind == "Update" for event in story.events()) - sum(row[2] for row in rows)
    spent_s = sum(row["completed_ns"] - row["invoked_ns"] for row in done) / S
    assert found["round_s"] == (pytest.approx(spent_s / len(done)) if done else None)
    assert (found["epsilon"] is None) == (not scenario.options.noisy)
    for sample in samples:
        if all(row["at_ns"] != sample["t_ns"] for row in story.actions):  # a sample precedes nemesis actions at the same instant
            check_sample(story, sample, [row for row in done if row["completed_ns"] <= sample["t_ns"]], scenario.options.noisy)


def check_sample(story, sample, done, noisy):
    now_ns = sample["t_ns"]
    assert (sample["round"], sample["traffic"]) == (len(done), pytest.approx(sent_bytes(story, now_ns) / 1000))
    assert not done or sample["accuracy"] == pytest.approx(done[-1]["result"])
    assert sample["epsilon"] == pytest.approx(privacy.epsilon(len(done), 2, 1.0, 1e-5), abs=1e-4) if noisy else isnan(sample["epsilon"])
    states = [row["state"] for row in story.health if row["node"] == "server-0" and row["at_ns"] <= now_ns]
    if states[-1:] == ["down"]:
        assert isnan(sample["answers"])
    elif (rows := list(attempts(story, now_ns))) and len(done) < SMALL["rounds"]:
        assert sample["answers"] == rows[-1][2]


@pytest.mark.parametrize("some", [*proof_seeds(3), *fixed_soak_seeds(30)])
def test_a_recount_agrees_with_the_summary_and_the_gauges(some):
    for seed in some:
        check(seed)


@pytest.mark.parametrize(("name", "bug"), [("nan", 0.0), ("traffic", lambda world: measures.server_of(world).tally.sent_bytes)])
def test_the_recount_catches_a_planted_bug(monkeypatch, name, bug):
    monkeypatch.setattr(measures, name, bug)
    with pytest.raises(AssertionError):
        check(2)
