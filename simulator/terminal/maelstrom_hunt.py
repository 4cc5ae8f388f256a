"""`distviz maelstrom hunt`: checks that the program is deterministic, searches seeds, and reports the minimal failing test."""

import json
from dataclasses import replace
from functools import partial
from pathlib import Path

from simulator.inputs.program_flags import config_of
from simulator.inputs.recorded_run import RecordedRun, scenario_of
from simulator.maelstrom.phases import longest_ns
from simulator.maelstrom.results import CHANGED_FILES
from simulator.programs.command import ProgramError
from simulator.programs.host import Logging
from simulator.programs.hunt import Found, hunt
from simulator.programs.runner import Trial, run_test
from simulator.programs.search.report import program_hunt_report, with_shrunk_test
from simulator.programs.search.space import Space, has_targets, with_faults
from simulator.reports.program import HIDDEN_RACES
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake
from simulator.studies.hunt.search import check_seeds
from simulator.terminal import maelstrom_options as flags
from simulator.terminal.arguments import workers
from simulator.terminal.maelstrom_command import MaelstromCommand
from simulator.terminal.maelstrom_files import suggest_file_cause
from simulator.terminal.maelstrom_report import EXIT_CODES, VALID, HuntAddition, validity_of
from simulator.terminal.page import Page
from simulator.terminal.process import command_line
from simulator.terminal.report_page import write_report

MAX_SEEDS = 1_000_000
PROBE_SEED = 1
"""The search is fitted to its run. With the first seed of each hunt instead, a seed's test would depend on --first-seed."""
NOT_MINIMAL = "Shrinking stopped early, so fewer faults may be enough."


def run_hunt(command: MaelstromCommand) -> int:
    """Hunt, print the result, and return the exit code."""
    options = command.options
    first, count = options["first_seed"], options["seeds"]
    try:
        check_seeds(first, count, MAX_SEEDS)
    except Mistake as error:
        raise ProgramError(f"--{str(error).replace('first_seed', 'first-seed', 1)}") from None
    jobs, _server, _token = workers(options)
    trial = Trial(command.program(), config_of(options, deterministic=True), first)
    space = Space(flags.varied_options(options))
    with command.start() as progress, command.forking():
        progress.step(f"Running seed {PROBE_SEED} twice")
        with command.keep_files(Logging(), None) as logging:
            probe = run_test(replace(trial, seed=PROBE_SEED, config=space.plain(trial.config), logging=logging))
        if logging.files and logging.files.exists():
            command.note(f"They are those of seed {PROBE_SEED}. Of the other seeds, only a reported test keeps its files.")
        changed = probe.recording.header.changed_files
        remarks = [CHANGED_FILES.format(files=", ".join(changed))] if changed else []
        if probe.difference:
            why = " ".join([*remarks, probe.difference])
            raise ProgramError(f"A hunt needs a deterministic program, but two runs of seed {PROBE_SEED} differed. {why}")
        if probe.recording.header.start_ns is None or not probe.recording.header.repeatable:  # no other seed would change that
            replayed, results = command.check_and_save(probe, None)
            progress.close()
            command.report(replayed, results, None)
            if note := suggest_file_cause(trial.command, probe.tails):
                command.say(note)
            return EXIT_CODES[validity_of(replayed)]
        found = _search(command, trial, range(first, first + count), jobs, space, probe)
    if found.warned and (folder := _run_and_save(command, found.warned)):
        remarks.append(f"To see the suspicious reply of seed {found.warned.seed}: {command_line(['maelstrom', 'serve', str(folder)])}")
    if count == 1 and options["strategy"] == "guided" and has_targets(trial.config) and space.variant(trial.config, first):
        remarks.append("Availability and targets were not checked, because they apply only to odd seeds.")
    tally = found.tally
    needs_no_fault = found.minimal and not found.minimal.actions and tally["violations"] == 1
    tried = replace(trial, config=with_faults(trial.config, () if needs_no_fault else tuple(found.coverage.faults)))
    report = found.coverage.extended(
        program_hunt_report(_scenario(tried), tally, not options["all_seeds"], found.coverage.has_wrong_replies)
    )
    remarks += [NOT_MINIMAL] * (not found.is_minimal)
    remarks += [HIDDEN_RACES] * bool(trial.command.module and not found.minimal)  # a failing test says so itself
    report = replace(report, warnings=(*report.warnings, *remarks))
    counts: dict[str, object] = {"seeds": tally["done"], "failed": tally["violations"], "undecided": tally.get("unchecked", 0)}
    if minimal := found.minimal:
        counts |= {"time_limit_s": minimal.config.time_limit_s, "faults": [action.document() for action in minimal.actions]}
        extend = partial(with_shrunk_test, report, found.actions, found.time_limit_s, _scenario(minimal))
        command.addition = HuntAddition(extend, {"hunt": counts})
        command.run_and_report(minimal)
    elif options["json"]:
        results = {"valid": VALID[report.outcome], "hunt": counts, "exercised": found.coverage.document(), "report": report.document(str)}
        command.stdout.write(json.dumps(results))
    else:
        write_report(page := Page(command.screen), report)
        command.stdout.write(page.render(), ending="")
    return EXIT_CODES[VALID[report.outcome]]


def _search(command: MaelstromCommand, trial: Trial, seeds: range, jobs: int | None, space: Space, probe: RecordedRun) -> Found:
    options = command.options
    arguments = seeds, jobs, not options["all_seeds"], command.progress.step
    if options["strategy"] == "uniform":
        return hunt(replace(trial, config=space.plain(trial.config)), *arguments)
    return hunt(trial, *arguments, space.fitted(probe))


def _run_and_save(command: MaelstromCommand, trial: Trial) -> Path | None:
    """Run and store `trial` without printing its report. None with --no-store."""
    if folder := command.new_folder(trial):
        with command.prepare_test(trial, folder) as prepared:
            replayed, _results = command.check_and_save(run_test(prepared), folder)
        command.save_page(replayed, folder)
    return folder


def _scenario(trial: Trial) -> ScenarioDocument:
    return scenario_of(
        trial.command.name, trial.config, trial.seed, longest_ns(trial.config), [action.document() for action in trial.actions]
    )
