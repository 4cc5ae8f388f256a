"""Runs the common form of `distviz simulate` without Django, whose import takes an eighth of a small run's time.

It has no help and no error messages. Any other command line, and any error, is left to the management command, which prints the same.
"""

import sys
from argparse import ArgumentError, ArgumentParser
from pathlib import Path

from simulator.standalone.inputs.scenario_files import check_name
from simulator.standalone.kernels import compile_on_demand
from simulator.standalone.simulation_text import as_json, as_lines
from simulator.terminal.process import quiet_exit
from simulator.terminal.progress import Progress
from simulator.terminal.screen import Screen
from simulator.terminal.simulate_report import report, run


def simulate(words: list[str]) -> bool:
    """Print the result of `SCENARIO [--seed N] [--set KEY=VALUE ...] [--json]`. False, having done nothing, for other `words`."""
    parser = ArgumentParser(add_help=False, allow_abbrev=False, exit_on_error=False)
    parser.add_argument("scenario", nargs="?")
    parser.add_argument("--seed", type=int)
    parser.add_argument("--set", action="append", default=[], dest="pairs")
    parser.add_argument("--json", action="store_true")
    try:
        options, others = parser.parse_known_args(words)
    except ArgumentError:
        return False
    if others or options.scenario is None or not _can_be_read_twice(options.scenario):
        return False
    with quiet_exit():
        with Progress(sys.stderr) as progress, compile_on_demand():
            text = _output(options.scenario, options.seed, options.pairs, options.json, progress)
        sys.stdout.write(text if text.endswith("\n") else f"{text}\n")
    return True


def _can_be_read_twice(scenario: str) -> bool:
    return scenario != "-" and not scenario.startswith("/dev/") and (Path(scenario).is_file() or not Path(scenario).exists())


def _output(scenario: str, seed: int | None, pairs: list[str], wants_json: bool, progress: Progress) -> str:
    check_name(scenario)  # before the slow imports
    from simulator.standalone.advice.simulation_advice import advice_for
    from simulator.standalone.inputs.simulation_inputs import Options, read_inputs

    inputs = read_inputs(Options(scenario, pairs=pairs, seed=seed))
    summary, details = run(inputs, progress)
    advice, screen = advice_for(inputs), Screen.of(sys.stdout)
    if wants_json:
        return as_json(inputs, summary, advice)
    if not screen.is_terminal:
        return as_lines(summary, advice)
    return report(screen, {"scenario": scenario, "seed": seed, "pairs": pairs}, inputs, summary, advice, details)
