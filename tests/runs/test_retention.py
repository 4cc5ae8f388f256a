"""If the operator sets a retention period, old work that is not kept, shared or depended on is deleted; nothing else is."""

from datetime import timedelta
from io import BytesIO

import pytest
from django.core.exceptions import ImproperlyConfigured

from distviz import environment
from simulator.runs import Forbidden, Mistake
from simulator.runs.challenges import guarded
from simulator.runs.models import Comparison, Hunt, Run, Segment
from simulator.runs.owners.retention import delete_expired, last_days, set_kept
from simulator.runs.runs.creation import create_comparison, create_run
from simulator.runs.shelf import set_visibility
from tests.runs.backdating import age
from tests.runs.conftest import CRASH, DOCUMENT
from tests.runs.files import store_recording

pytestmark = pytest.mark.slow

LANES = [{"title": name, "config": {"strategy": {"name": name}}} for name in ("random", "round_robin")]


@pytest.fixture(autouse=True)
def month(settings):
    """Work is kept for 30 days."""
    settings.DISTVIZ_KEEP_DAYS = 30


def test_expiry_deletes_runs_and_traces(run, who):
    Segment.objects.create(run=run, number=0, from_ns=0, until_ns=1, payload=b"trace")
    comparison = create_comparison(DOCUMENT, LANES, who)
    age(run, comparison)
    assert last_days(Run, [run.pk]) == {run.pk: Run.objects.get(pk=run.pk).created + timedelta(days=30)}
    assert delete_expired() == 2
    assert not Run.objects.exists() and not Comparison.objects.exists() and not Segment.objects.exists()


def test_nothing_expires_if_unset(run, settings):
    age(run, days=5000)
    settings.DISTVIZ_KEEP_DAYS = None
    assert delete_expired() == 0 and Run.objects.exists() and not last_days(Run, [run.pk])


@pytest.mark.parametrize("reason", ["young", "shared by link", "public", "kept", "still computed", "computed ahead", "found by a hunt"])
def test_needed_runs_do_not_expire(run, who, reason):
    age(run, days=29 if reason == "young" else 31, state="running" if reason == "still computed" else "done")
    if reason == "kept":
        set_kept(run, True, who)
    if reason in ("shared by link", "public"):
        set_visibility(run, "public" if reason == "public" else "unlisted", who)
    if reason == "computed ahead":
        Run.objects.update(session_key="")
    if reason == "found by a hunt":
        Hunt.objects.create(document=run.document, first_seed=1, seeds=1, tally={}, budget_events=1, worst_run=run)
    assert delete_expired() == 0 and Run.objects.exists()


def test_parent_expires_only_after_its_branch(run, who):
    branch = guarded.branch(run, 1_000_000_000, CRASH, who)
    age(run)
    assert delete_expired() == 0
    age(branch)
    assert delete_expired() == 2


def test_only_owner_can_keep_a_run(run, who, other):
    set_visibility(run, "unlisted", who)
    with pytest.raises(Forbidden):
        set_kept(run, True, other)
    set_kept(run, True, who)
    set_kept(run, False, who)
    assert Run.objects.get().kept is None


def test_full_storage_quota_blocks_new_work(run, who, other, settings):
    settings.DISTVIZ_QUOTA_MB = 1
    Run.objects.update(trace_bytes=2**20 - 1, state="done")
    assert create_run(DOCUMENT, who, 8)
    Run.objects.filter(pk=run.pk).update(trace_bytes=2**20)
    wishes = (
        lambda: create_run(DOCUMENT, who),
        lambda: guarded.branch(run, 1, CRASH, who),
        lambda: store_recording(BytesIO(b""), "", None, "", who),
    )
    for ask in wishes:
        with pytest.raises(Mistake, match="storage quota of 1 MB") as slip:
            ask()
        assert slip.value.status == 413
    assert create_run(DOCUMENT, other)


def test_non_numeric_limit_is_rejected(monkeypatch):
    monkeypatch.setenv("DISTVIZ_KEEP_DAYS", "0")
    assert environment.limit("DISTVIZ_KEEP_DAYS") is None
    monkeypatch.setenv("DISTVIZ_KEEP_DAYS", "90")
    assert environment.limit("DISTVIZ_KEEP_DAYS") == 90
    monkeypatch.setenv("DISTVIZ_KEEP_DAYS", "a month")
    with pytest.raises(ImproperlyConfigured, match="DISTVIZ_KEEP_DAYS"):
        environment.limit("DISTVIZ_KEEP_DAYS")
