"""Adds the timeline to a run that an earlier release stored, so that it gets the same report as a new one."""

from contextlib import suppress
from uuid import UUID

from simulator.engine.metrics.timeline import Timeline
from simulator.engine.system import find_system
from simulator.runs import Mistake
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Run, State
from simulator.runs.my_work.grouping import item_of
from simulator.runs.runs import worker
from simulator.scenarios import play
from simulator.stage.run_reports import TIMELINE
from simulator.studies.single_flight import SingleFlight

FIRST_ENGINE = 7
"""Earlier engines computed other traces and summaries, so their runs are not tried."""

_timelines: SingleFlight[UUID, Timeline | None] = SingleFlight(4)


def complete(run: Run) -> None:
    """Simulate `run` again if it lacks a timeline and is short enough. Its totals must do unless that gives the same trace."""
    facts = find_system(run.document["system"])
    if run.state != State.DONE or "events" not in (run.summary or {}) or TIMELINE in run.summary or facts is None or facts.replays_program:
        return
    if int(run.engine_version.partition("+")[0]) >= FIRST_ENGINE and run.summary["events"] <= worker.MEASURED_AT_MOST[facts.kernel]:
        with suppress(Mistake):
            run.summary[TIMELINE] = web_jobs.shared(_timelines, run.pk, _simulated, run.pk)
            Run.objects.filter(pk=run.pk, state=State.DONE, digest=run.digest).update(summary=run.summary)
            item_of(run).update(stamp="")  # My work has the verdict from its totals


def _simulated(run_id: UUID) -> Timeline | None:
    run = Run.objects.get(pk=run_id)
    playing = worker.prepare(run)
    play.finish(playing)
    return playing.timeline() if playing.digest_of(run.engine_version, run.document["config"]) == run.digest else None
