"""A branch reports the effect of its action, regardless of who created the run and in which language."""

from types import SimpleNamespace

import pytest
from django.utils import translation

from simulator.runs.challenges import guarded
from simulator.runs.runs import worker
from simulator.runs.runs.creation import create_run
from simulator.runs.runs.presentation import run_json
from tests.runs.conftest import CRASH, DOCUMENT, PROTOCOL

pytestmark = [pytest.mark.proof, pytest.mark.django_db]
S = 1_000_000_000


def executed(run):
    worker.execute(run.pk, "task")
    run.refresh_from_db()
    assert run.state == "done"
    return run


@pytest.mark.parametrize(
    ("document", "action", "measure"),
    [(DOCUMENT, CRASH, "failed"), (PROTOCOL | {"duration_s": 5}, {"kind": "crash", "target": "acceptor-1"}, "messages.sent")],
)
def test_branch_reports_action_effect(who, document, action, measure):
    parent = executed(create_run(document, who))
    branch = executed(guarded.branch(parent, document["duration_s"] * S // 2, action, who))
    shown = run_json(branch, who)
    row = next(row for row in shown["change"]["measures"] if row["key"] == measure)
    assert shown["change"]["from_ns"] == branch.branch_at_ns and row["before"] != row["after"]
    assert "change" not in shown["summary"] and run_json(parent, who)["change"] is None
    with translation.override("zh-hans"):
        assert row["title"] != next(entry["title"] for entry in run_json(branch, who)["change"]["measures"] if entry["key"] == measure)


def test_action_effect_is_skipped_if_branch_is_too_large_to_rerun(who, monkeypatch):
    monkeypatch.setattr(worker, "MEASURED_AT_MOST", {"traffic": 10})
    branch = executed(guarded.branch(executed(create_run(DOCUMENT, who)), 5 * S, CRASH, who))
    assert run_json(branch, who)["change"] is None


def test_action_effect_is_skipped_after_deadline(who):
    branch = guarded.branch(executed(create_run(DOCUMENT, who)), 5 * S, CRASH, who)
    played = SimpleNamespace(events=1000)
    assert worker.acted(branch, played, worker.Store(branch), until=float("inf"))["change"]["disturbed"]
    assert worker.acted(branch, played, worker.Store(branch), until=float("-inf")) == {}
