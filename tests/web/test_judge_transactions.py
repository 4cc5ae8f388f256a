"""Checking transactional histories over REST."""

import json

import pytest

from simulator.runs.runs import worker
from simulator.runs.runs.creation import create_run
from tests.runs.write_skew import SKEW
from tests.web.conftest import who_of
from tests.web.test_judge import STALE, post

pytestmark = pytest.mark.django_db


def test_transactions_get_verdict_per_level_and_anomaly_descriptions(visitor):
    (found,) = post(visitor, {"history": SKEW}).json()["histories"]
    assert [(row["model"], row["verdict"]) for row in found["verdicts"]][:3] == [
        ("strict-serializable", "no"),
        ("serializable", "no"),
        ("snapshot-isolation", "yes"),
    ]
    (skew,) = found["isolation"]
    assert (skew["name"], skew["title"], skew["transactions"]) == ("G2-item", "Write skew", [0, 1])
    assert found["verdicts"][0]["anomaly"] == "G2-item"
    assert skew["steps"][0] == {
        "source": 0,
        "target": 1,
        "kind": "rw",
        "key": "x",
        "inferred": False,
        "said": "T0 read null from x and did not see 1, which T1 wrote.",
    }


def test_non_transactional_history_is_checked_for_isolation_only_on_request(visitor):
    (found,) = post(visitor, {"history": STALE}).json()["histories"]
    assert found["isolation"] is None
    (found,) = post(visitor, {"history": STALE, "models": ["strict-serializable"]}).json()["histories"]
    assert [row["verdict"] for row in found["verdicts"]] == ["no"] and found["isolation"][0]["name"] == "G-single-item-realtime"


def test_anomaly_text_follows_accept_language(visitor):
    chinese = {"Accept-Language": "zh-hans"}
    answer = visitor.post("/api/judge/", json.dumps({"history": SKEW}), content_type="application/json", headers=chinese)
    (skew,) = answer.json()["histories"][0]["isolation"]
    assert skew["title"] == "写偏斜" and skew["steps"][0]["said"].startswith("T0 从 x 读到 null")


@pytest.mark.proof
def test_transactional_run_is_checked_by_isolation_level(visitor):
    replication = {"name": "transactions", "isolation": "snapshot", "workload": "on_call"}
    scenario = {
        "format": "distviz-scenario/1",
        "system": "replicated_store",
        "title": "Doctors",
        "duration_s": 2,
        "seed": 1,
        "config": {"replication": replication, "replicas": 2, "keys": 2, "think_ms": 5},
    }
    run = create_run(scenario, who_of(visitor))
    worker.execute(run.pk, "task")
    judged = visitor.get(f"/api/runs/{run.pk}/verdicts/").json()
    answers = {row["model"]: row["verdict"] for row in judged["verdicts"]}
    assert answers["snapshot-isolation"] == "yes" and answers["serializable"] == "no" and "linearizable" not in answers
    assert [anomaly["name"] for anomaly in judged["isolation"]] == ["G2-item"]
