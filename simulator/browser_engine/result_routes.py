"""The report of a run or a comparison, the verdicts on its history, and "Why?"."""

from simulator.browser_engine.calls import Call
from simulator.browser_engine.stage_page import HOLDER
from simulator.challenges.hidden_bug import without_rule
from simulator.engine.causality import Causality
from simulator.engine.chronicle import Chronicle
from simulator.histories.translation import translated_verdicts
from simulator.histories.verdicts import require_history, verdicts_of
from simulator.routes.results import ChosenEvent
from simulator.stage import explanation
from simulator.stage.data import JsonObject
from simulator.stage.explanation_limits import KEPT_EVENTS_AT_MOST, MAX_EVENTS_IN_BROWSER, refuse_late_event

_last: dict[str, Causality] = {}
"""That of the run explained last, by its id: whoever asks once asks again."""


def report(call: Call) -> JsonObject | None:
    """Finishes the runs first."""
    return HOLDER.report([run.data for run in call.laboratory.finish_lanes(call.key)])


def verdicts(call: Call) -> JsonObject:
    """Finishes the run first."""
    run = call.laboratory.finished(call.key)
    require_history(run.data)
    return translated_verdicts(verdicts_of(run.data, (run.history or []).copy))


def why(call: Call) -> JsonObject:
    """The explanation of the `event` in the query."""
    run = call.laboratory.run(call.key)
    event = call.read(ChosenEvent).event
    explanation.require_events(run.data)

    def is_enough(story: Chronicle) -> bool:
        if len(story) > MAX_EVENTS_IN_BROWSER and not story.knows(event):
            raise refuse_late_event(MAX_EVENTS_IN_BROWSER)
        return len(story) > KEPT_EVENTS_AT_MOST and story.knows(event)

    known = _last.get(call.key)
    if known is None or (len(known.story) > KEPT_EVENTS_AT_MOST and not known.story.knows(event)):
        _last.clear()
        if run.inputs.document.facts.replays_program:  # its explanations begin at the checker's counterexample
            call.laboratory.finished(call.key)
        known = _last[call.key] = explanation.replayed_causality(run.data, run.prepare(), is_enough)
    explained = explanation.in_words(explanation.explanation(run.data, known, event))
    return without_rule(explained) if run.link.hides_bug() else explained
