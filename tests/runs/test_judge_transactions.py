"""`manage.py judge` with a history of transactions."""

import json

from tests.runs.test_judge import judged
from tests.runs.write_skew import SKEW

SINGLE = SKEW.replace('["r", "x", null], ', "").replace('["r", "y", null], ', "")


def test_reports_every_isolation_level_and_anomaly_steps(tmp_path):
    code, text = judged(tmp_path, SKEW)
    lines = text.splitlines()
    assert code == 1 and lines[0] == "2 transactions from 2 clients"
    assert [line.split(".")[0] for line in lines[1:7]] == [
        "strict-serializable: no",
        "serializable: no",
        "snapshot-isolation: yes",
        "repeatable-read: no",
        "read-committed: yes",
        "read-uncommitted: yes",
    ]
    assert lines[7].startswith("G2-item (Write skew): ")
    assert lines[8:-1] == [
        "    T0 read null from x and did not see 1, which T1 wrote.",
        "    T1 read null from y and did not see 1, which T0 wrote.",
    ]


def test_one_level_can_be_selected(tmp_path):
    code, text = judged(tmp_path, SKEW, "--model", "snapshot-isolation", "--json")
    (answer,) = json.loads(text)
    assert code == 0 and [row["model"] for row in answer["verdicts"]] == ["snapshot-isolation"]
    assert [(step["source"], step["target"], step["kind"], step["key"]) for step in answer["isolation"][0]["steps"]] == [
        (0, 1, "rw", "x"),
        (1, 0, "rw", "y"),
    ]


def test_single_op_transactions_are_checked_for_linearizability(tmp_path):
    code, text = judged(tmp_path, SINGLE)
    assert code == 0 and "linearizable: yes" in text and "strict-serializable: yes" in text
