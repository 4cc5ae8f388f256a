"""The summary that a stage gets of a finished run, on a server and without one."""

from typing import cast

from simulator.advice.simulation_advice import advice_for
from simulator.inputs.simulation_inputs import Inputs
from simulator.judges.consistency.flags import OPERATIONS_AT_MOST, flags
from simulator.judges.consistency.history import of_rows
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.play import Playing
from simulator.stage.data import JsonObject
from simulator.stage.json_types import StageSummary
from simulator.stage.run_reports import TIMELINE


def stage_summary(inputs: Inputs, playing: Playing, summary: JsonObject) -> StageSummary:
    """`summary`, which is that of `playing`, with the flags of the history, the timeline, and the advice in every language."""
    return partial_summary(inputs, playing, summary | _flagged(inputs.document, playing, summary))


def partial_summary(inputs: Inputs, playing: Playing, summary: JsonObject) -> StageSummary:
    """The same without the flags, for a run that was stopped before its end."""
    return cast(StageSummary, summary | {TIMELINE: playing.timeline()} | advice_for(inputs, playing).stored())


def has_history(document: ScenarioDocument) -> bool:
    """Whether a checker applies to the operations of this scenario's clients."""
    return document.facts.kernel == "actors" and not document.facts.reporting.unjudged


def _flagged(document: ScenarioDocument, playing: Playing, summary: JsonObject) -> JsonObject:
    """{"flags", and "staleness" if theory predicts it}, or nothing for a run without a history."""
    if not has_history(document):
        return {}
    if document.facts.replays_program:
        from simulator.histories.program_verdicts import program_flags  # its checkers would slow every start in a browser

        return {"flags": program_flags(document.config["workload"], summary, lambda: playing.told)}
    history = of_rows(playing.told)
    if not playing.quorums or len(history.operations) > OPERATIONS_AT_MOST:
        return {"flags": flags(history)}
    from simulator.judges.consistency.staleness import staleness  # loads NumPy

    return {"flags": flags(history), "staleness": staleness(history, playing.quorums)}
