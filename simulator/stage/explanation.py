"""Why something happened in a Run: computed again, and asked of the engine's causality."""

from collections.abc import Callable, Iterable

from simulator.engine.causality import Causality, Reason
from simulator.engine.chronicle import Chronicle
from simulator.engine.system import system_named
from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.play import Playing
from simulator.custom_systems.folder import engine_of
from simulator.stage.data import RunData
from simulator.stage.program_causality import causality_of
from simulator.rendering.told import told

STORY_EVENTS_AT_MOST = 1_000_000
"""Events of a Run whose causes are held in memory together."""

TOLD_AT_MOST, WALKED_AT_MOST = 300, 20_000_000
"""Explanations that are made beforehand for those who will not be able to ask; each may walk through the whole story, and all of them through so many events."""

WALKED_FOR_A_PROGRAM = 1_000_000
"""Lower, because every test writes an HTML file, and each of its log lines is a note."""

AT_A_MOMENT = 8
"""Of these at most so many for each beat of the story."""

NOBODY = -1
"""The number of no event: whoever looks for it gets the whole story."""


def require_events(run: RunData) -> None:
    """Raise Mistake unless the system of `run` has events to explain."""
    if system_named(run.document["system"]).kernel != "actors":
        raise Mistake(
            "run",
            N_(
                "Event explanations are only available for message-passing systems. This run simulates requests rather "
                "than individual messages."
            ),
            status=409,
        )


def explanations(run: RunData, causality: Causality, moments_ns: Iterable[int]) -> list[dict]:
    """`explanation` of the events that matter most.

    Violations, actions and crashes come first, then what the nodes had last learned at each of `moments_ns`, then what they noted.
    """
    return [explanation(run, causality, event) for event in _notable(run, causality.story, moments_ns)]


def in_words(explained: dict) -> dict:
    """An explanation with its sentences in the language in force."""
    rule = explained["broken_rule"]
    return explained | {"slice": [_step(one) for one in explained["slice"]], "broken_rule": _step(rule) if rule else None}


def explanation(run: RunData, causality: Causality, event: int) -> dict:
    """Event number `event` with its Lamport and vector time, and the slice of its past that explains it, oldest first, for `in_words`.

    broken_rule: of a violation, the step in which the planted bug broke a rule. Of a message that did not arrive, its sending is
    explained; of an event that violated an invariant, the violation. Mistake where there is no such event.
    """
    facts = system_named(run.document["system"])
    story = causality.story
    number = event if story.knows(event) or not 0 <= event < len(story) else story.cause(event)
    if not story.knows(number):
        raise Mistake("event", Phrase(N_("event must be an event number in this run; there is no event {event}."), event=event), status=404)
    watched = {one.key: one.watch for one in facts.actors.properties}
    breach = next((row for row in story.breaches if row["event"] == number), None)
    reasons = causality.why_broken(breach, watched[breach["property"]]) if breach else causality.why(number)
    faulty = run.document["config"].get("faulty", "none")
    rule = causality.broken_rule(breach, watched[breach["property"]], facts.actors.twins, faulty) if breach else None
    return {"event": number, "at_ns": story.at_ns(number), "node": story.where(number), "lamport": causality.lamport(number),
            "vector": causality.vector(number), "slice": reasons, "broken_rule": rule, "engine_version": engine_of(run.document)}


def _notable(run: RunData, story: Chronicle, moments_ns: Iterable[int]) -> list[int]:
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


def _reproduces(run: RunData, playing: Playing) -> bool:
    """A program's recording fixes its events. The digest also covers the verdict, which a later checker may correct or reword."""
    if system_named(run.document["system"]).replays_program:
        return playing.events == (run.summary or {}).get("events")
    return playing.digest_of(run.engine_version, run.document["config"]) == run.digest


def replayed_causality(run: RunData, playing: Playing, until: Callable[[Chronicle], bool] = lambda _story: False) -> Causality:
    """The causality of `playing`, a new execution of `run`; Mistake where an older engine computed `run`, and today's computes something else."""
    story = playing.story(until)
    if run.engine_version != engine_of(run.document) and not _reproduces(run, playing):
        sentence = N_("This run was computed with engine version {older}, and version {version} gives a different result. Export the "
                      "run, import it again, and request the explanation on the imported run.")
        raise Mistake("run", Phrase(sentence, older=run.engine_version, version=engine_of(run.document)), status=409)
    return causality_of(story, system_named(run.document["system"]), run.summary)
