"""Identical runs are computed once and share their stored trace, whatever happens to any one of them."""

import itertools
import random
from contextlib import suppress
from datetime import timedelta

import pytest
from django.utils import timezone

from simulator.runs import Mistake, reconcile, shelf
from simulator.runs.access import BUDGETS, Who
from simulator.runs.challenges import guarded
from simulator.runs.models import Loan, Run, Scenario, Segment
from simulator.runs.runs import creation, identity, worker
from simulator.runs.runs.presentation import run_json
from tests.runs.conftest import CRASH
from tests.runs.files import export_document
from tests.runs.stub_runs import DOCUMENT, WHOLE, assert_whole, at_once, quick, work
from tests.runs.test_execute import Killed, after, kill

__all__ = ["at_once", "quick"]

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
MS = 1_000_000


def start(who: Who, document: dict = DOCUMENT, **more) -> Run:
    """A run of a public scenario, whose trace all users share."""
    scenario, _is_new = Scenario.objects.get_or_create(key="public", defaults={"document": DOCUMENT, "visibility": "public"})
    return creation.create_run(document, who, scenario=scenario, **more)


@pytest.fixture
def run(who):
    """A queued Run."""
    return start(who)


def test_identical_run_reuses_stored_trace(run, other, queued):
    work(queued)
    again = start(other, DOCUMENT | {"title": "Under another title", "text": "And with a text"})
    assert again.state == "done" and not queued
    assert_whole(run, again)
    assert Segment.objects.count() == WHOLE


@pytest.mark.parametrize(
    "change",
    [
        {"warm_up_s": 0.01},
        {"duration_s": 0.03},
        {"config": DOCUMENT["config"] | {"servers": [{"count": 5}]}},
        {"actions": [{"at_ns": MS, **CRASH}]},
        {"objective": {"percentile": 0.9, "below_ms": 100}},
    ],
    ids=lambda change: next(iter(change)),
)
def test_changed_inputs_are_recomputed(run, who, queued, change):
    work(queued)
    assert start(who, DOCUMENT | change).state == "queued"


def test_new_seed_journal_or_code_is_recomputed(run, who, queued, monkeypatch):
    work(queued)
    assert start(who, seed=8).state == "queued"
    assert start(who, journal=[{"at_ns": MS, **CRASH}]).state == "queued"
    monkeypatch.setattr(identity, "program", lambda: "a strategy was changed")
    assert start(who).state == "queued"


def test_duplicate_follows_running_run_live(run, other, queued, announced, monkeypatch):
    followers = []
    after(monkeypatch, 8, lambda: followers.append(start(other)))
    work(queued)
    [follower] = followers
    assert (follower.state, follower.segment_count) == ("running", 8) and not queued
    heard = [what[1:] for what in announced if what[0] == follower.pk]
    assert heard == [*((count, "running") for count in range(9, WHOLE + 1)), (WHOLE, "done")]
    assert_whole(run, follower)
    assert Segment.objects.count() == WHOLE


def test_queued_duplicates_are_computed_once(run, other, queued, monkeypatch):
    twin = start(other)
    assert queued == [run.pk, twin.pk]
    after(monkeypatch, 10, lambda: worker.execute(twin.pk, "another task", alone=False))
    worker.execute(run.pk, "task", alone=False)
    assert_whole(run, twin)
    assert Segment.objects.count() == WHOLE


@pytest.mark.parametrize("first", [0, 1])
def test_follower_completes_after_worker_is_killed(run, other, queued, monkeypatch, first):
    twins = [run, start(other)]
    queued.clear()

    def follow_and_die():
        worker.execute(twins[1].pk, "another task", alone=False)
        kill()

    with monkeypatch.context() as patch, pytest.raises(Killed):
        after(patch, 6, follow_and_die)
        worker.execute(run.pk, "task", alone=False)
    Run.objects.update(lease_until=timezone.now() - timedelta(seconds=1))
    assert reconcile.reconcile() == 2
    if first:
        queued.reverse()
    work(queued)
    assert_whole(*twins)
    assert Segment.objects.count() == WHOLE


def test_followers_continue_after_cancellation(run, who, other, queued, monkeypatch):
    followers = []

    def cancel():
        followers.extend(start(other) for _ in range(2))
        creation.cancel(Run.objects.get(pk=run.pk), who)

    with monkeypatch.context() as patch:
        after(patch, 4, cancel)
        work(queued)
    run.refresh_from_db()
    assert (run.state, run.segment_count) == ("cancelled", 4)
    assert_whole(*followers)
    assert Segment.objects.count() == WHOLE


@pytest.mark.parametrize("order", list(itertools.permutations(range(3))))
def test_shared_trace_is_deleted_only_with_last_run(run, who, other, queued, order):
    work(queued)
    runs = [run, start(other), start(who)]
    for place, number in enumerate(order):
        shelf.delete(runs[number], Who(None, runs[number].session_key, True))
        assert_whole(*(runs[left] for left in order[place + 1 :]))
        assert Segment.objects.count() == (WHOLE if place < 2 else 0)
    assert not Loan.objects.exists()


def test_account_deletion_keeps_shared_traces(member, other, queued):
    runs = [start(member) for _ in range(3)]
    work(queued)
    shown = start(other)
    runs.append(start(member))
    member.user.delete()
    assert Run.objects.get() == shown
    assert_whole(shown)


def test_shared_trace_does_not_bypass_smaller_budget(staff, who, other, queued, monkeypatch):
    monkeypatch.setitem(
        BUDGETS,
        "visitor",
        BUDGETS["visitor"].__class__(
            **{name: getattr(BUDGETS["visitor"], name) for name in BUDGETS["visitor"].__slots__} | {"events": 10_500}
        ),
    )
    whole = start(staff)
    waiting = []
    after(monkeypatch, 15, lambda: waiting.append(start(who)))
    work(queued)
    late = start(other)
    assert late.state == "queued"
    work(queued)
    for run in (*waiting, late):
        run.refresh_from_db()
        assert (run.state, run.segment_count) == ("budget", 11)
    assert_whole(whole)


def test_follower_with_larger_budget_runs_to_completion(staff, who, queued, monkeypatch):
    small = start(who)
    equal, large = [], []
    Run.objects.update(budget_events=10_500)

    def follow():
        large.append(start(staff))
        equal.append(start(staff))
        Run.objects.filter(pk=equal[0].pk).update(budget_events=10_500, budget_bytes=small.budget_bytes)

    after(monkeypatch, 5, follow)
    work(queued)
    for run in (small, *equal):
        run.refresh_from_db()
        assert (run.state, run.segment_count, run.digest) == ("budget", 11, "")
    assert_whole(*large)
    assert start(staff).state == "done"


def test_sharing_leaks_no_user_data(run, who, other, queued):
    work(queued)
    run.refresh_from_db()
    again = start(other, DOCUMENT | {"title": "Mine"})
    told = str(run_json(again, other)) + str(export_document(again))
    assert str(run.pk) not in told and DOCUMENT["title"] not in told and who.session_key not in told
    assert again.created >= run.finished and again.started >= run.finished


@pytest.mark.proof
def test_identical_branch_is_not_recomputed(run, who, queued):
    work(queued)
    run.refresh_from_db()
    branches = [guarded.branch(run, 4 * MS + 210_000, CRASH, who)]
    work(queued)
    branches.append(guarded.branch(run, 4 * MS + 210_000, CRASH, who))
    assert branches[1].state == "done" and branches[1].parent == run
    shelf.delete(branches[0], who)
    assert_whole(run, branches[1])
    assert Segment.objects.count() == 2 * WHOLE - 4


@pytest.mark.proof
@pytest.mark.soak_except("0")
@pytest.mark.parametrize("seed", range(5))
def test_all_traces_complete_under_random_interleavings(who, other, queued, monkeypatch, seed):
    chance, made = random.Random(seed), []
    flush = worker.Store.flush

    def create():
        made.append(start(chance.choice((who, other)), seed=chance.choice((DOCUMENT["seed"], 2))).pk)

    def branch():
        run = Run.objects.get(pk=chance.choice(made))
        made.append(guarded.branch(run, chance.choice((3, 8)) * MS, CRASH, Who(None, run.session_key, True)).pk)

    def forget():
        key = chance.choice(made)
        run = Run.objects.get(pk=key)
        owner = Who(None, run.session_key, True)
        creation.cancel(run, owner)
        try:
            shelf.delete(run, owner, confirmed=chance.random() < 0.5)
            made.remove(key)
        except Mistake:  # it has branches
            Run.objects.filter(pk=key, state="cancelled").update(state="queued", runner="")
            queued.append(key)

    def happens(deed):
        with suppress(Mistake):  # too many concurrent runs
            deed()

    def another_worker():
        if queued:
            worker.execute(queued.pop(0), str(chance.random()), alone=False)

    def interrupted(self):
        flush(self)
        if chance.random() < 0.1 and made:
            happens(chance.choice((create, branch, forget, another_worker, kill)))

    monkeypatch.setattr(worker.Store, "flush", interrupted)
    for _ in range(12):
        happens(chance.choice((create, create, branch if made else create)))
        try:
            another_worker()
        except Killed:
            Run.objects.update(lease_until=timezone.now() - timedelta(seconds=1))
            reconcile.reconcile()
    monkeypatch.setattr(worker.Store, "flush", flush)
    for _ in range(3):
        work(queued)
        Run.objects.update(lease_until=timezone.now() - timedelta(seconds=1))
        reconcile.reconcile()
    assert_whole(*Run.objects.all())
