"""A worker takes an architecture's segments in batches."""

import pytest

from simulator.runs.models import Run
from simulator.runs.runs import worker
from simulator.runs.runs.creation import create_run
from tests.systems.architecture.diagrams import shop

pytestmark = pytest.mark.slow


@pytest.mark.django_db
def test_run_that_reaches_a_limit_has_all_segments_that_its_summary_covers(who):
    run = create_run({"format": "distviz-scenario/1", "system": "architecture", "duration_s": 10, "config": shop()}, who)
    playing = worker.prepare(run)
    playing.live(5 * run.window_ns)
    Run.objects.filter(pk=run.pk).update(budget_events=playing.events)
    worker.execute(run.pk, "task")
    run.refresh_from_db()
    playing.live(run.progress_ns)
    assert (run.state, run.summary["events"]) == ("budget", playing.events)
