"""The run of `simulate` with its progress bar, and its report for terminals."""

from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING, NamedTuple, cast

from simulator.terminal.process import FIND_A_FIX, INPUT_OPTIONS, command_line, flags
from simulator.terminal.progress import Progress
from simulator.terminal.screen import Screen

if TYPE_CHECKING:
    from simulator.advice.simulation_advice import Advice
    from simulator.inputs.simulation_inputs import Inputs
    from simulator.reports.model import Report
    from simulator.reports.result import Result, Summary
    from simulator.studies.causes.verdict import Causes


class Finished(NamedTuple):
    """A run with what its output needs. history: the operations of a recorded program."""

    inputs: "Inputs"
    summary: "Summary"
    advice: "Advice"
    report: "Report"
    history: list[dict[str, object]]
    result: "Result"


def run(inputs: "Inputs", progress: Progress) -> Finished:
    """Run the scenario to its end."""
    from simulator.advice.simulation_advice import advice_for
    from simulator.inputs.simulation_inputs import log_summary
    from simulator.reports.result import Result
    from simulator.reports.run import corrected_sentences, run_report
    from simulator.scenarios import play
    from simulator.scenarios.local_limits import check_run

    check_run(inputs.document, inputs.journal, inputs.replayed)
    playing = play.prepare(inputs.document, inputs.seed, inputs.journal, inputs.replayed)
    update = progress.step("Simulating")
    summary = play.finish(playing, (lambda: update(playing.now_ns, playing.plan.duration_ns)) if update else None)
    progress.step("Computing intervals")
    summary |= log_summary(inputs)
    advice = advice_for(inputs, playing)
    result = Result(inputs.document, summary | advice.document(False), playing.timeline(), inputs.journal, advice.warnings)
    history = playing.told if inputs.programs else []
    corrected = cast("Summary", summary | corrected_sentences(result))
    return Finished(inputs, corrected, advice, run_report(result), history, result)


def run_alternatives(finished: Finished, progress: Progress) -> "Causes":
    """The causes of the run's problem."""
    from simulator.studies.causes.tasks import find_causes

    progress.step("Simulating alternatives")
    return find_causes(finished.result, finished.inputs.seed, finished.inputs.replayed)


def report_text(screen: Screen, options: Mapping[str, object], finished: Finished) -> str:
    """The report, what the inputs were, and the commands to try next. `options` is the command line."""
    from simulator.terminal import advice_report
    from simulator.terminal.page import Page
    from simulator.terminal.report_page import described, write_ending, write_report

    inputs, summary, page = finished.inputs, finished.summary, Page(screen)
    commands = [*_next(options, inputs, bool(summary.get("breaches"))), *_suggest_fix(options, finished)]
    if inputs.programs:
        from simulator.inputs.recorded_run import RecordedRun
        from simulator.programs.replay import Replayed
        from simulator.terminal.maelstrom_report import write_test_report

        recorded = RecordedRun(next(iter(inputs.programs.values())))
        write_test_report(page, Replayed.of(recorded, dict(summary), finished.history), finished.report)
    else:
        seed = inputs.document.seed if inputs.seed is None else inputs.seed
        write_report(page, finished.report, [*described(inputs.document), f"seed {seed}"])
        advice_report.write_advice(page, summary.get("recording"), finished.advice, inputs.overridden)
    page.section()
    computed = f"{summary['events']:,} events, engine {summary['engine_version']}"
    page.aside("Replayed from a recording; the program did not run." if inputs.programs else computed)
    page.aside(f"Digest {summary['digest']}")
    write_ending(page, finished.report, commands)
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
    if facts.kernel == "actors" and not facts.compiled and any(check.always for check in facts.actors.properties):
        hunt = ["hunt", *scenario, *flags(options, "pairs", "systems")]
        yield "Search many seeds under random faults, and shrink a failing one:", command_line(hunt)
    elif inputs.document.compare or (inputs.overridden and facts.kernel == "traffic"):
        strategies = [] if inputs.document.compare else ["round_robin", "least_connections"]
        yield "Compare alternatives on the same traffic:", command_line(["compare", *scenario, *strategies, *same[1:]])


def _suggest_fix(options: Mapping[str, object], finished: Finished) -> Iterator[tuple[str, str]]:
    if not finished.report.severity.is_problem:
        return
    from simulator.studies.fix.subjects import SUBJECTS

    if finished.inputs.document.system in SUBJECTS:
        scenario = [str(options["scenario"])] * bool(options["scenario"])
        yield FIND_A_FIX, command_line(["fix", *scenario, *flags(options, *INPUT_OPTIONS, "systems")])
