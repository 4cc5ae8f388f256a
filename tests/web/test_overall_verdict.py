"""The exit code of `judge` and REST report the same overall verdict, which covers every model that is checked."""

import json

import pytest

from simulator.reports.history import overall
from tests.judges.delivery import kafka
from tests.runs.test_judge import judged

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    ("verdicts", "expected"),
    [
        ({}, "unknown"),
        ({"exactly_once": "yes", "one_log": "no"}, "no"),
        ({"linearizable": "unknown", "sequential": "no"}, "no"),
        ({"linearizable": "yes", "causal": "unknown"}, "yes"),
        ({"linearizable": "unknown", "sequential": "yes"}, "unknown"),
        ({"read_your_writes": "yes", "monotonic_reads": "unknown"}, "unknown"),
        ({"snapshot-isolation": "yes", "repeatable-read": "no"}, "no"),
        ({"strict-serializable": "yes", "read-committed": "unknown"}, "yes"),
    ],
)
def test_the_worst_verdict_counts_unless_a_stronger_model_decides_it(verdicts, expected):
    assert overall(verdicts) == expected


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("plant", "models", "code", "verdict", "unseen"),
    [
        (kafka.aborted, [], 1, "no", 0),
        (kafka.aborted, ["exactly_once"], 0, "yes", 0),
        (kafka.sends_swapped_in_a_transaction, [], 1, "no", 2),
        (kafka.sends_swapped_in_a_transaction, ["at_least_once"], 0, "yes", 2),
        (kafka.torn, [], 1, "no", 0),
        (kafka.aborted, ["sequential"], 2, "unknown", None),
    ],
)
def test_the_command_and_rest_agree_on_a_log(tmp_path, boss, plant, models, code, verdict, unseen):
    log = kafka.Kafka(0)
    log.entries.clear()
    log.send(("a", 0, 1))
    log.poll(a=[[0, 1]])
    plant(log, 1, 0, 2, 3, 4)
    exited, printed = judged(tmp_path, json.dumps(log.entries), *[f"--model={model}" for model in models])
    body = {"history": log.entries} | ({"models": models} if models else {})
    (found,) = boss.post("/api/judge/", json.dumps(body), content_type="application/json").json()["histories"]
    assert (exited, found["verdict"]) == (code, verdict)
    assert all(f"{row['model']}: {row['verdict']}. {row['said']}" in printed and row["unseen"] == unseen for row in found["verdicts"])
    assert ("acknowledged records never read: 2 (see operation 2)" in printed) == bool(unseen)
