"""Explains the events of a stored run, in a job and with caches."""

from collections.abc import Iterable
from functools import lru_cache
from itertools import count
from uuid import UUID

from simulator.custom_systems.folder import engine_of
from simulator.engine.causality import Causality
from simulator.engine.chronicle import Chronicle
from simulator.engine.words import N_
from simulator.reports.language import get_language
from simulator.runs import Mistake
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Run, State
from simulator.runs.runs.worker import prepare
from simulator.stage import explanation as plain
from simulator.stage.data import JsonObject
from simulator.stage.explanation import NOBODY, STORY_EVENTS_AT_MOST
from simulator.stage.explanation_limits import KEPT_EVENTS_AT_MOST, refuse_late_event
from simulator.studies.single_flight import SingleFlight

KEPT = 4
"""The number of runs whose causality a process caches: whoever asks once asks again."""

_answers: SingleFlight[tuple[object, ...], JsonObject] = SingleFlight(64)
"""A class that follows its teacher asks the same question at the same time."""


def why(run: Run, event: int) -> JsonObject:
    """The explanation of an event, in the active language. Raises Mistake if there is no such event."""
    _needs_story(run)
    return web_jobs.shared(_answers, (run.pk, event, get_language(), run.state, run.digest, run.engine_version), _why, run, event)


def _why(run: Run, event: int) -> JsonObject:
    return plain.in_words(plain.explanation(run, _causality(run, event), event))


def explained(run_id: UUID, event: str) -> bool:
    """Whether this process has explained that event lately, or is doing so."""
    return any((run_id, event) == (run, str(number)) for run, number, *_rest in _answers)


def explanations(run: Run, moments_ns: Iterable[int] = ()) -> list[JsonObject]:
    """The untranslated explanations of the events that matter most."""
    _needs_story(run)
    if (run.summary or {}).get("events", 0) > STORY_EVENTS_AT_MOST:
        raise refuse_late_event(STORY_EVENTS_AT_MOST)
    return web_jobs.call(_explanations, run, list(moments_ns))


def _explanations(run: Run, moments_ns: list[int]) -> list[JsonObject]:
    return plain.explanations(run, _causality(run, NOBODY), moments_ns)


def _needs_story(run: Run) -> None:
    plain.require_events(run)
    if not run.unfinished and not run.segment_count:
        raise Mistake("run", N_("This run ended before anything was computed, so it has no events to explain."), status=409)


def _causality(run: Run, event: int) -> Causality:
    """The causality of a Run, or of its beginning up to `event` where the whole is long. Of one that was stopped, only what is stored."""
    if run.state == State.DONE and run.summary and run.summary.get("events", KEPT_EVENTS_AT_MOST) < KEPT_EVENTS_AT_MOST:
        return _kept(run.pk)
    windows = count(1)

    def known(story: Chronicle) -> bool:
        if len(story) > STORY_EVENTS_AT_MOST:
            raise refuse_late_event(STORY_EVENTS_AT_MOST)
        if next(windows) == run.segment_count and not run.unfinished and run.state != State.DONE:
            return True
        # With another engine, only the end shows whether the run is the same.
        return story.knows(event) and run.engine_version == engine_of(run.document)

    return plain.replayed_causality(run, prepare(run), known)


@lru_cache(maxsize=KEPT)
def _kept(run_id: UUID) -> Causality:
    run = Run.objects.get(pk=run_id)
    return plain.replayed_causality(run, prepare(run))
