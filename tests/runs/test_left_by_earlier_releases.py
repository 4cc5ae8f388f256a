"""Earlier releases precomputed scenarios and made work wait for a compiler. What they left behind is completed or deleted."""

from unittest.mock import Mock

import pytest
from celery import current_app
from django.core.management import call_command

from simulator.runs import tasks
from simulator.runs.models import Run, Segment
from simulator.runs.owners.retention import delete_precomputed
from simulator.runs.runs.creation import create_run
from simulator.runs.runs.presentation import run_json
from tests.runs.batches import execute_with_hook
from tests.runs.stub_runs import DOCUMENT, WHOLE, assert_whole, at_once, quick, work  # noqa: F401
from tests.runs.test_execute import Killed, kill

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


@pytest.fixture
def precomputed(other, monkeypatch):
    """precomputed(seed) queues a run without an owner, whose trace all users share as they did then."""
    monkeypatch.setattr("simulator.runs.runs.identity._has_public_setup", lambda _run: True)

    def create(seed=DOCUMENT["seed"]):
        run = create_run(DOCUMENT | {"seed": seed}, other)
        Run.objects.filter(pk=run.pk).update(session_key="")
        return run

    return create


def test_prepare_deletes_precomputed_runs_and_users_keep_their_traces(precomputed, who, queued, monkeypatch):
    for other_step in ("management.commands.prepare.call_command", "shelf.load_builtin", "challenges.repository.load_builtin"):
        monkeypatch.setattr(f"simulator.runs.{other_step}", Mock())
    precomputed()
    precomputed(seed=99)
    work(queued)
    sharing = create_run(DOCUMENT, who)
    call_command("prepare")
    assert Run.objects.get() == sharing and Segment.objects.count() == WHOLE
    assert_whole(sharing)


def test_precomputed_run_that_staff_have_published_stays(precomputed, queued):
    run = precomputed()
    work(queued)
    Run.objects.update(visibility="public")
    delete_precomputed()
    assert_whole(run)


def test_follower_of_an_unfinished_precomputed_run_completes(precomputed, who, queued):
    leader = precomputed()
    with pytest.raises(Killed):
        execute_with_hook(queued.pop(), "task", alone=False, after_batch=kill)
    follower = create_run(DOCUMENT, who)
    assert follower.follows == leader
    delete_precomputed()
    work(queued)
    assert Run.objects.get() == follower
    assert_whole(follower)


def test_run_that_waited_for_the_compiler_completes(who, queued):
    run = create_run(DOCUMENT, who)
    Run.objects.update(runner="compiler 40")
    assert run_json(Run.objects.get(), who)["compiled"] is None
    work(queued)
    assert_whole(run)


def test_queued_precomputation_is_discarded():
    assert tasks.prepare_scenarios.name == "simulator.runs.prepare"
    assert current_app.tasks["simulator.runs.prepare"].apply([17]).successful()
    assert not Run.objects.exists()
