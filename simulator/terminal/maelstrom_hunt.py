"""`distviz maelstrom hunt`: checks that the program is deterministic, searches seeds, and reports the minimal failing test."""

import json
from functools import partial
from typing import TYPE_CHECKING, cast

from simulator.maelstrom.phases import longest_ns
from simulator.programs.command import ProgramError
from simulator.programs.hunt import hunt
from simulator.programs.recorded_run import scenario_of
from simulator.programs.runner import Trial, run_test
from simulator.python_api.pool import MAX_JOBS
from simulator.reports.hunt import Tally
from simulator.reports.program import program_hunt_report, with_shrunk_test
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.hunts.search import check_seeds
from simulator.scenarios.mistake import Mistake
from simulator.terminal import maelstrom_options as flags
from simulator.terminal.maelstrom_report import EXIT_CODES, VALID, HuntAddition
from simulator.terminal.page import Page
from simulator.terminal.report_page import write_report

if TYPE_CHECKING:
    from simulator.terminal.commands.maelstrom import Command

MAX_SEEDS = 1_000_000


def run_hunt(command: "Command") -> int:
    """Hunt, print the result, and return the exit code."""
    options = command.options
    first, count = cast(int, options["first_seed"]), cast(int, options["seeds"])
    try:
        check_seeds(first, count, MAX_SEEDS)
    except Mistake as error:
        raise ProgramError(f"--{str(error).replace('first_seed', 'first-seed', 1)}") from None
    if options["jobs"] is not None and not 1 <= cast(int, options["jobs"]) <= MAX_JOBS:
        raise ProgramError(f"--jobs must be from 1 to {MAX_JOBS}.")
    trial = Trial(flags.command_of(options), flags.config_of(options, deterministic=True), first)
    with command.start() as progress, command.forking():
        progress.step("Running the first seed twice")
        probe = run_test(trial)
        if probe.difference:
            raise ProgramError(f"A hunt needs a deterministic program, but two runs of seed {first} differed. {probe.difference}")
        if probe.recording.header.start_ns is None or not probe.recording.header.repeatable:  # no other seed would change that
            replayed, results = command.check_and_save(probe, None)
            progress.close()
            command.report(replayed, results, None)
            return EXIT_CODES[cast(bool | str, results["valid"])]
        found = hunt(trial, range(first, first + count), cast(int | None, options["jobs"]), not options["all_seeds"], progress.step)
    tally = cast(Tally, found.tally)
    report = program_hunt_report(_scenario(trial), tally, not options["all_seeds"])
    counts: dict[str, object] = {"seeds": tally["done"], "failed": tally["violations"], "undecided": tally.get("unchecked", 0)}
    if minimal := found.minimal:
        counts |= {"time_limit_s": minimal.config.time_limit_s, "faults": [action.document() for action in minimal.actions]}
        extend = partial(with_shrunk_test, report, found.actions, trial.config.time_limit_s, _scenario(minimal))
        command.addition = HuntAddition(extend, {"hunt": counts})
        command.run_and_report(minimal)
    elif options["json"]:
        command.stdout.write(json.dumps({"valid": VALID[report.outcome], "hunt": counts, "report": report.document(str)}))
    else:
        write_report(page := Page(command.screen), report)
        command.stdout.write(page.render(), ending="")
    return EXIT_CODES[VALID[report.outcome]]


def _scenario(trial: Trial) -> ScenarioDocument:
    return scenario_of(
        trial.command.name, trial.config, trial.seed, longest_ns(trial.config), [action.document() for action in trial.actions]
    )
