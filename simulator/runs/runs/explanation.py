"""Why something happened in a Run: computed again up to the event, and asked of the engine's causality."""

from collections.abc import Callable, Iterable, Mapping
from functools import lru_cache, partial
from itertools import count
from uuid import UUID

from django.utils.translation import get_language

from simulator.engine.causality import Causality, Reason
from simulator.engine.chronicle import Chronicle
from simulator.engine.system import system_named
from simulator.engine.words import N_
from simulator.runs import Mistake, Phrase
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Run, State
from simulator.standalone.custom_systems.folder import engine_of
from simulator.standalone.stage.program_causality import causality_of
from simulator.runs.runs.exports import STORY_EVENTS_AT_MOST
from simulator.runs.runs.worker import prepare
from simulator.standalone.single_flight import SingleFlight
from simulator.standalone.told import told

KEPT = 4
"""Stories that a process keeps: who asks once asks again."""

KEPT_EVENTS_AT_MOST = 200_000
TOLD_AT_MOST, WALKED_AT_MOST = 300, 20_000_000
"""Explanations that are made beforehand for those who will not be able to ask; each may walk through the whole story, and all of them through so many events."""

WALKED_FOR_A_PROGRAM = 1_000_000
"""Lower, because every test writes an HTML file, and each of its log lines is a note."""

AT_A_MOMENT = 8
"""Of these at most so many for each beat of the story."""

NOBODY = -1
"""The number of no event: whoever looks for it gets the whole story."""

_answers = SingleFlight(64)
"""A class that follows its teacher asks the same, all at once."""


def why(run: Run, event: int) -> dict:
    """Event number `event` with its Lamport and vector time, and the slice of its past that explains it, oldest first.

    broken_rule: of a broken promise the step in which a rule was broken that the System was told to do without.

    Of a message that did not arrive, its sending is explained; of an event that broke a promise, the breach.
    Sentences are in the language in force. Mistake where there is no such event.
    """
    _needs_story(run)
    return web_jobs.shared(_answers, (run.pk, event, get_language(), run.state, run.digest, run.engine_version), _why, run, event)


def _why(run: Run, event: int) -> dict:
    return in_words(_explained(run, _causality(run, event), event))


def explained(run_id: UUID, event: str) -> bool:
    """Whether this process has explained that event lately, or is at it."""
    return any((run_id, event) == (run, str(number)) for run, number, *_rest in _answers)


def explanations(run: Run, moments_ns: Iterable[int] = ()) -> list[dict]:
    """What `why` would say of the events that matter most, each to be put in words by `in_words`.

    Broken promises, Actions and crashes come first, then what the nodes had last learned at each of `moments_ns`, then what they noted.
    """
    _needs_story(run)
    if (run.summary or {}).get("events", 0) > STORY_EVENTS_AT_MOST:
        raise _too_far()
    return web_jobs.call(_explanations, run, list(moments_ns))


def explanations_of_unsaved(run: Run, moments_ns: Iterable[int], inputs: Mapping[str, object] | None = None) -> list[dict]:
    """`explanations` for a finished run that is not in the database. Empty if its events cannot be explained."""
    if system_named(run.document["system"]).kernel != "actors" or run.summary["events"] > STORY_EVENTS_AT_MOST:
        return []
    causality = _told(run, inputs=inputs)
    return [_explained(run, causality, event) for event in _notable(run, causality.story, moments_ns)]


def explainer_of_unsaved(run: Run, inputs: Mapping[str, object]) -> Callable[[int], dict[str, object]]:
    """Explains any event of a finished run that is not in the database. Raises Mistake if the run is too long."""
    if run.summary["events"] > STORY_EVENTS_AT_MOST:
        raise Mistake("run", Phrase(N_("Only runs of at most {most:,} events can be explained here."), most=STORY_EVENTS_AT_MOST), status=413)
    return partial(_explained, run, _told(run, inputs=inputs))


def _explanations(run: Run, moments_ns: list[int]) -> list[dict]:
    causality = _causality(run, NOBODY)
    return [_explained(run, causality, event) for event in _notable(run, causality.story, moments_ns)]


def in_words(explained: dict) -> dict:
    """An explanation with its sentences in the language in force."""
    rule = explained["broken_rule"]
    return explained | {"slice": [_step(one) for one in explained["slice"]], "broken_rule": _step(rule) if rule else None}


def _explained(run: Run, causality: Causality, event: int) -> dict:
    facts = system_named(run.document["system"])
    story = causality.story
    number = event if story.knows(event) or not 0 <= event < len(story) else story.cause(event)
    if not story.knows(number):
        raise Mistake("event", Phrase(N_("event must be an event number in this run; there is no event {event}."), event=event), status=404)
    watched = {one.key: one.watch for one in facts.properties}
    breach = next((row for row in story.breaches if row["event"] == number), None)
    reasons = causality.why_broken(breach, watched[breach["property"]]) if breach else causality.why(number)
    faulty = run.document["config"].get("faulty", "none")
    rule = causality.broken_rule(breach, watched[breach["property"]], facts.twins, faulty) if breach else None
    return {"event": number, "at_ns": story.at_ns(number), "node": story.where(number), "lamport": causality.lamport(number),
            "vector": causality.vector(number), "slice": reasons, "broken_rule": rule, "engine_version": engine_of(run.document)}


def _notable(run: Run, story: Chronicle, moments_ns: Iterable[int]) -> list[int]:
    rows = [*story.breaches, *story.actions, *story.health]
    wanted = [row.get("event", NOBODY) for row in rows] + [event for at_ns in moments_ns for event in _learned(story, at_ns)] + list(story.notes)
    walked = WALKED_FOR_A_PROGRAM if system_named(run.document["system"]).replays_program else WALKED_AT_MOST
    return [event for event in dict.fromkeys(wanted) if story.knows(event)][:min(TOLD_AT_MOST, walked // (len(story) + 1))]


def _learned(story: Chronicle, until_ns: int) -> list[int]:
    """The last event up to a time that changed something, of each node; the latest first."""
    last = {story.where(event): event for event in story.order if event in story.changes and story.at_ns(event) <= until_ns}
    return sorted(last.values(), key=lambda event: (-story.at_ns(event), event))[:AT_A_MOMENT]


def _step(one: Reason) -> dict:
    said = " ".join(told({"template": template, "values": values}) for template, values in one.said)
    return {"event": one.event, "at_ns": one.at_ns, "node": one.node, "src": one.src or None, "what": one.what, "sentence": said}


def _needs_story(run: Run) -> None:
    if system_named(run.document["system"]).kernel != "actors":
        raise Mistake("run", N_("Event explanations are only available for message-passing systems. This run simulates requests rather "
                                "than individual messages."), status=409)
    if not run.unfinished and not run.segment_count:
        raise Mistake("run", N_("This run ended before anything was computed, so it has no events to explain."), status=409)


def _too_far() -> Mistake:
    sentence = N_("This event is too late in the run: only the first {most:,} events can be explained.")
    return Mistake("event", Phrase(sentence, most=STORY_EVENTS_AT_MOST), status=413)


def _causality(run: Run, event: int) -> Causality:
    """The causality of a Run, or of its beginning up to `event` where the whole is long. Of one that was stopped, only what is stored."""
    if run.state == State.DONE and run.summary and run.summary.get("events", KEPT_EVENTS_AT_MOST) < KEPT_EVENTS_AT_MOST:
        return _kept(run.pk)
    windows = count(1)

    def known(story: Chronicle) -> bool:
        if len(story) > STORY_EVENTS_AT_MOST:
            raise _too_far()
        if next(windows) == run.segment_count and not run.unfinished and run.state != State.DONE:
            return True
        return story.knows(event) and run.engine_version == engine_of(run.document)  # of another one only the end tells whether it is the same

    return _told(run, known)


@lru_cache(maxsize=KEPT)
def _kept(run_id: UUID) -> Causality:
    return _told(Run.objects.get(pk=run_id))


def _told(run: Run, until: Callable[[Chronicle], bool] = lambda _story: False, inputs: Mapping[str, object] | None = None) -> Causality:
    """The causality of what is computed again; Mistake where an older engine computed `run`, and today's computes something else."""
    playing = prepare(run, inputs)
    story = playing.story(until)
    if run.engine_version != engine_of(run.document) and playing.digest_of(run.engine_version, run.document["config"]) != run.digest:
        sentence = N_("This run was computed with engine version {older}, and version {version} gives a different result. Export the "
                      "run, import it again, and request the explanation on the imported run.")
        raise Mistake("run", Phrase(sentence, older=run.engine_version, version=engine_of(run.document)), status=409)
    return causality_of(story, system_named(run.document["system"]), run.summary)
