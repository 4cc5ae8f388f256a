"""Runs the alternatives of a run that has a problem, within limits that count runs and events, so every machine gives the same report."""

from collections.abc import Generator, Iterator, Mapping, Sequence

from simulator.engine.runtime.garbage import rare_collections
from simulator.engine.words import N_
from simulator.rendering.told import said
from simulator.reports.result import Result
from simulator.reports.sentences import enumerated, shortened
from simulator.reports.server_names import rename_servers
from simulator.reports.units import number
from simulator.scenarios import play
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.studies.causes.plan import Alternative, list_other_changes, list_single_faults
from simulator.studies.causes.verdict import Causes, Trial, causes_report, has_problem

MAX_FAULTS, MAX_RUNS = 4, 12
"""How many faults are removed one by one, and how many alternatives run in all."""
MAX_COMPILED_EVENTS, MAX_PROTOCOL_EVENTS = 20_000_000, 500_000
"""For all alternatives together: some seconds of computing."""
MAX_NAMED = 4
MAX_LANE_TITLE = 100

IN_CHALLENGE = N_("A challenge's run has no causes, because they would give away its solution.")
NOT_ENDED = N_("This run has no result yet.")
OTHER_ENGINE = Phrase(N_("No alternative was tried, because another engine version computed this run. Recompute it first."))
TOO_MANY_FAULTS = N_("Not tried, because at most {most} faults are removed one by one: {changes}.")
TOO_MANY_RUNS = N_("Not tried, because at most {most} alternatives are simulated: {changes}.")
TOO_MANY_EVENTS = N_("Not tried, because the alternatives may take at most {most} events in all: {changes}.")


def find_causes(result: Result, seed: int | None, inputs: Mapping[str, object], max_run_events: int | None = None) -> Causes:
    """The causes of the problem in `result`. inputs: its recordings by key. max_run_events: a quota for each alternative."""
    steps = search_causes(result, seed, inputs, max_run_events)
    with rare_collections():
        while True:
            try:
                next(steps)
            except StopIteration as finished:
                causes: Causes = finished.value
                return causes


def search_causes(
    result: Result, seed: int | None, inputs: Mapping[str, object], max_run_events: int | None = None
) -> Generator[None, None, Causes]:
    """Like `find_causes`, but yields after each sample, so that a single thread can do other work in between."""
    if not has_problem(result):
        return Causes()
    if result.stopped_ns is not None:
        return Causes(untried=(Phrase(N_("No alternative was tried, because the run stopped early.")),), lane=0)
    faults, system = list_single_faults(result), result.document.facts
    wanted = [*faults[:MAX_FAULTS], *list_other_changes(result)]
    max_events = MAX_COMPILED_EVENTS if system.compiled or system.kernel == "traffic" else MAX_PROTOCOL_EVENTS
    events_left, trials, too_long, invalid = max_events, [], [], []
    for alternative in wanted[:MAX_RUNS]:
        if events_left < result.summary["events"]:  # it would probably not finish
            too_long.append(alternative)
            continue
        try:
            changed, events = yield from _simulate(result, alternative, seed, inputs, min(events_left, max_run_events or events_left))
        except Mistake as mistake:
            invalid.append(Phrase(N_("{change}, the scenario cannot run: {reason}"), change=alternative.title, reason=mistake.sentence))
            continue
        events_left -= events
        if changed:
            trials.append(Trial(alternative, changed))
        else:
            too_long.append(alternative)
    untried = [
        *_explain(TOO_MANY_FAULTS, MAX_FAULTS, faults[MAX_FAULTS:]),
        *_explain(TOO_MANY_RUNS, MAX_RUNS, wanted[MAX_RUNS:]),
        *_explain(TOO_MANY_EVENTS, max_events, too_long),
    ]
    return rename_servers(causes_report(result, trials, [*untried, *invalid]), result.document)


def title_lanes(lanes: Sequence[tuple[Phrase, ScenarioDocument]]) -> list[tuple[str, ScenarioDocument]]:
    """The lanes of a cause's comparison, with titles that can be stored: in the active language, and short enough."""
    return [(said(title)[:MAX_LANE_TITLE], document) for title, document in lanes]


def _simulate(
    result: Result, alternative: Alternative, seed: int | None, inputs: Mapping[str, object], max_events: int
) -> Generator[None, None, tuple[Result | None, int]]:
    """Its result, or None if it needs more than `max_events`; and the events that it took."""
    document = alternative.apply(result.document)
    playing = play.prepare(document, seed, (), inputs)
    try:
        for _sample in playing.steps(playing.plan.count):
            if playing.events > max_events:
                return None, playing.events
            yield
        return Result(document, playing.summary(), playing.timeline()), playing.events
    finally:
        playing.close()


def _explain(template: str, most: int, alternatives: Sequence[Alternative]) -> Iterator[Phrase]:
    if titles := shortened([alternative.title for alternative in alternatives], MAX_NAMED):
        yield Phrase(template, most=number(most), changes=enumerated(titles))
