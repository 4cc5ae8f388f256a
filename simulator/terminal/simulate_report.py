"""The run of `simulate` with its progress bar, and its report for terminals."""

from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING, NamedTuple

from simulator.terminal.process import INPUT_OPTIONS, command_line, flags
from simulator.terminal.progress import Progress
from simulator.terminal.screen import Screen
from simulator.terminal.simulation_text import Summary

if TYPE_CHECKING:
    from simulator.engine.action import Action
    from simulator.standalone.advice.simulation_advice import Advice
    from simulator.standalone.inputs.simulation_inputs import Inputs


class Details(NamedTuple):
    """What the report shows besides the summary: the actions that were not performed, with the reasons, and a program's history."""

    refused: list[tuple["Action", str]]
    history: list[dict[str, object]]


def run(inputs: "Inputs", progress: Progress) -> tuple[Summary, "Advice", Details]:
    """Run the scenario to its end."""
    from simulator.scenarios import play
    from simulator.standalone.advice.simulation_advice import advice_for
    from simulator.standalone.inputs.simulation_inputs import read_as

    playing = play.prepare(inputs.document, inputs.seed, inputs.journal, inputs.replayed)
    update = progress.step("Simulating")
    summary = play.finish(playing, (lambda: update(playing.now_ns, playing.plan.duration_ns)) if update else None)
    progress.step("Computing intervals")
    summary |= {"recording": read_as(inputs.log, inputs.document)} if inputs.log else {}
    return summary, advice_for(inputs, playing), Details(playing.skipped, playing.told if inputs.programs else [])


def report(screen: Screen, options: Mapping[str, object], inputs: "Inputs", summary: Summary, advice: "Advice", details: Details) -> str:
    """The verdict, the tables, and the commands to try next. `options` is the command line."""
    from simulator.standalone.advice.warnings import SKIPPED
    from simulator.terminal.fields import Fields
    from simulator.terminal.page import Page
    from simulator.terminal.run_report import write_ending, write_run

    page, seed = Page(screen), inputs.document.seed if inputs.seed is None else inputs.seed
    for recording in inputs.programs.values():
        from simulator.terminal.recorded_program_report import write_recorded

        write_recorded(page, recording, summary, details.history, _next(options, inputs, bool(summary.get("breaches"))))
        return page.render()
    warnings = [warning for warning in advice.warnings if warning.template != SKIPPED]  # skipped actions have their own table
    notes = Fields(vars(advice) | {"warnings": warnings, "overridden": inputs.overridden})
    verdict = write_run(page, inputs.document, seed, Fields(summary), notes, details.refused)
    write_ending(page, verdict, _next(options, inputs, bool(summary.get("breaches"))))
    return page.render()


def _next(options: Mapping[str, object], inputs: "Inputs", violated: bool) -> Iterator[tuple[str, str]]:
    scenario, facts = [str(options["scenario"])] * bool(options["scenario"]), inputs.document.facts
    same = [*scenario, *flags(options, *INPUT_OPTIONS, "seed", "systems")]
    if not options.get("open"):
        purpose = "See the violation and its causes in the browser:" if violated else "Play this run in the browser:"
        yield purpose, command_line(["simulate", *same, "--open"])
    if inputs.programs and scenario != ["-"]:
        again = ["maelstrom", "again", "--run", *scenario, "--bin", "PROGRAM"]
        yield "Run your program with the same options and faults:", command_line(again)
    if inputs.log or inputs.setup or inputs.journal or inputs.programs or not scenario:
        return
    if facts.kernel == "actors" and not facts.compiled and any(check.always for check in facts.properties):
        hunt = ["hunt", *scenario, *flags(options, "pairs", "systems")]
        yield "Search many seeds under random faults, and shrink a failing one:", command_line(hunt)
    elif inputs.document.compare or (inputs.overridden and facts.kernel == "traffic"):
        strategies = [] if inputs.document.compare else ["round_robin", "least_connections"]
        yield "Compare alternatives on the same traffic:", command_line(["compare", *scenario, *strategies, *same[1:]])
