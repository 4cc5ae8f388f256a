"""`distviz maelstrom hunt`: checks that the program is deterministic, searches seeds, and reports the minimal failing test."""

import json
from typing import TYPE_CHECKING, cast

from simulator.programs.command import ProgramError
from simulator.programs.hunt import Found, hunt
from simulator.programs.replay import replay
from simulator.programs.runner import Trial, run_test
from simulator.python_api.pool import MAX_JOBS
from simulator.reports.units import percent
from simulator.scenarios.hunts.search import check_seeds, interval
from simulator.scenarios.mistake import Mistake, counted
from simulator.terminal import maelstrom_options as flags
from simulator.terminal.fields import Fields
from simulator.terminal.maelstrom_report import EXIT_CODES, Preface, results_document, write_actions
from simulator.terminal.page import Page, Tone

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
            replayed = replay(probe, with_trace=False)
            progress.close()
            command.report(replayed, results := results_document(replayed, None), None)
            return EXIT_CODES[cast(bool | str, results["valid"])]
        found = hunt(trial, range(first, first + count), cast(int | None, options["jobs"]), not options["all_seeds"], progress.step)
    return _report_failure(command, found, found.minimal) if found.minimal else _report_none(command, found)


def _summary(found: Found) -> dict[str, object]:
    tally = Fields(found.tally)
    return {"seeds": tally.count("done"), "failed": tally.count("violations"), "undecided": tally.count("unchecked")}


def _report_none(command: "Command", found: Found) -> int:
    counts = Fields(_summary(found))
    decided = counts.count("seeds") - counts.count("undecided")
    if command.options["json"]:
        command.stdout.write(json.dumps({"valid": bool(decided) or "unknown", "hunt": counts.raw}))
        return 0 if decided else 2
    page = Page(command.screen)
    if decided:
        page.verdict(Tone.GOOD, f"Valid: no test failed in {counted(decided, 'seed')}.")
        page.prose(f"With 95 % confidence, fewer than {percent(interval(0, decided)[1])} of such tests fail.", indent=2)
    if counts.count("undecided"):
        page.item(Tone.WARNING, f"{counted(counts.count('undecided'), 'seed')} had no verdict. A single test with these options says why.")
    command.stdout.write(page.render(), ending="")
    return 0 if decided else 2


def _report_failure(command: "Command", found: Found, minimal: Trial) -> int:
    counts = Fields(_summary(found))

    def write(page: Page) -> None:
        if command.options["all_seeds"]:
            page.verdict(Tone.BAD, f"{counts.count('failed'):,} of {counted(counts.count('seeds'), 'seed')} failed.")
        else:
            page.verdict(Tone.BAD, f"Seed {minimal.seed} failed ({counted(counts.count('seeds'), 'seed')} tried).")
        after = "random faults" if minimal.config.nemesis.faults else counted(len(minimal.actions), "action")
        page.prose(
            f"Shrunk from {counted(found.actions, 'action')} in {command.options['time_limit']:g} s of load to {after} in "
            f"{minimal.config.time_limit_s:g} s.",
            indent=2,
        )
        write_actions(page, "Faults of the shrunk test", [Fields(action.document()) for action in minimal.actions])
        page.section()

    faults = [action.document() for action in minimal.actions]
    command.preface = Preface(write, {"hunt": {**counts.raw, "time_limit_s": minimal.config.time_limit_s, "faults": faults}})
    command.run_and_report(minimal)
    return 1
