"""`stress --base`: compares an edited proxy configuration with its base, and exits with 1 only for a regression."""

import json
import sys
import traceback
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import cast

from simulator.inputs.errors import InputError
from simulator.inputs.stated_traffic import read_stated
from simulator.python_api.edit_results import SUFFIXES
from simulator.python_api.edits import compare_files
from simulator.python_api.suite_requests import Json, build_request
from simulator.scenarios.checked import loaded
from simulator.scenarios.mistake import Mistake
from simulator.terminal.arguments import output_paths
from simulator.terminal.command import CommandError, TerminalCommand
from simulator.terminal.edit_report import fit_report
from simulator.terminal.errors import reported_errors
from simulator.terminal.suite_options import NOT_PASSED, SuiteArguments, fit_screen, is_brief, read_suite, reword_suite

INTERNAL_ERROR = 3

_SET_BY_FILES = "the two configurations are compared as they are. Make the change in the edited one."
_ONE_STRATEGY = "each version is tested with its own strategy."
_SET_BY_BASE = "the base describes the setup that wrote the log."
REFUSED = {
    "scenario": ("A scenario", "the base and its log fix the conditions."),
    "pairs": ("--set", _SET_BY_FILES),
    "servers": ("--servers", _SET_BY_FILES),
    "preset": ("--preset", _SET_BY_FILES),
    "today": ("--today", _SET_BY_BASE),
    "today_strategy": ("--today-strategy", _SET_BY_BASE),
    "strategies": ("--strategies", _ONE_STRATEGY),
    "all_strategies": ("--all-strategies", _ONE_STRATEGY),
    "proxy": ("--proxy", _ONE_STRATEGY),
    "systems": ("--systems", _ONE_STRATEGY),
    "measure": ("--measure", "the versions are compared by the requests that fail or are late."),
    "open": ("--open", 'to see an edit in the browser, start distviz and choose "Test a config".'),
    "server": (
        "--server",
        "the comparison runs on this machine. To use a server, POST the files to /api/recordings/proxy-config/stress-test/.",
    ),
    "token": ("--token", "the comparison runs on this machine."),
}
"""The other options of `stress`, each with its name and the reason."""


def compare_with_base(command: TerminalCommand) -> None:
    """Print the result, save it, and exit with its verdict."""
    try:
        with reported_errors(command.say, command.reword):
            is_regression = _compare(command)
    except (InputError, BrokenPipeError):
        raise
    except Exception:  # Python would exit with 1, which CI takes for a regression
        traceback.print_exc(file=command.stderr.stream)
        sys.exit(INTERNAL_ERROR)
    command.exit_with(NOT_PASSED if is_regression else 0)


def _compare(command: TerminalCommand) -> bool:
    options = command.options
    _check_options(options)
    suite = read_suite(options)
    paths = output_paths(options, SUFFIXES)
    edited, base, log = str(options["proxy_config"]), str(options["base"]), cast(str | None, options["recording"])
    with command.start(), command.forking(), _name_flags():
        progress = command.progress.step("Testing")
        found = compare_files(edited, base, log, _build_request(options, suite), suite["params"], suite["jobs"], progress)
    if options["json"]:
        command.stdout.write(json.dumps(found.summary, indent=1, ensure_ascii=False))
    else:
        command.learn_typos(found.read_edited())
        command.stdout.write(fit_report(fit_screen(command.screen), found.result, is_brief(options, "pools")).render())
    for path in paths:
        found.save(path)
        command.say(f"Saved the results as {path}.")
    return not found.ok


@contextmanager
def _name_flags() -> Iterator[None]:
    """An invalid condition is reported by its field in the request."""
    try:
        yield
    except Mistake as error:
        raise type(error)(error.field, reword_suite(error.sentence), error.status) from None


def _check_options(options: Mapping[str, object]) -> None:
    if not (options["proxy_config"] and options["base"]):
        raise CommandError("--base OLD is compared with --proxy-config NEW. Specify a file or folder for both.")
    if options["proxy_config"] == options["base"] == "-":
        raise CommandError("Only one of --base and --proxy-config can be read from standard input.")
    if options["mapping"] is not None and options["recording"] is None:
        raise CommandError("--mapping names the columns of a log. Add --recording LOG.")
    for name, (flag, reason) in REFUSED.items():
        if options[name] is not None and options[name] is not False and options[name] != []:
            raise CommandError(f"{flag} cannot be combined with --base: {reason}")


def _build_request(options: Mapping[str, object], suite: SuiteArguments) -> Json:
    return build_request(
        suite["tests"],
        suite["objective"],
        load=suite["load"],
        fault_s=suite["fault_s"],
        seeds=suite["seeds"],
        first_seed=suite["first_seed"],
        upstream=options["upstream"],
        mapping=loaded(str(options["mapping"])) if options["mapping"] else None,
        traffic=read_stated(options) or None,
    )
