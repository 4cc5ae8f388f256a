"""Runs a suite of faults against a load balancer's strategies or a diagram's components, and exits with the verdict."""

import json
import re
import sys
from argparse import ArgumentParser
from collections.abc import Iterator, Mapping
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, cast

from simulator.standalone.inputs.errors import InputError
from simulator.standalone.kernels import compile_on_demand
from simulator.terminal.arguments import (
    add_inputs,
    add_output,
    add_systems,
    add_workers,
    output_path,
    split_commas,
    texts,
    use_systems,
    value_of,
    workers,
)
from simulator.terminal.browser import add_open, show
from simulator.terminal.command import CommandError, TerminalCommand
from simulator.terminal.errors import reported_errors, with_flag
from simulator.terminal.process import INPUT_OPTIONS, command_line

if TYPE_CHECKING:
    from simulator.python_api.stress_results import Stress

SUFFIXES = (".csv", ".json", ".html")
MEASURES = ("failed_or_late", "p99", "recovery")
NOT_PASSED, INVALID_INPUT = 1, 2
PIPE_WIDTH = 120
"""The usual reader of a pipe is the log of a CI job."""
OWN_OPTIONS = ("tests", "param", "strategies", "proxy", "load", "fault_duration", "seeds", "first_seed", "measure")
_FLAGS = {"tests": "--tests", "strategies": "--strategies", "proxy": "--proxy", "load": "--load", "fault_s": "--fault-duration"}


class Command(TerminalCommand):
    """Runs a stress test."""

    help = (
        "Test a load balancer's setup and the other strategies against a suite of faults, or each component of a diagram. "
        "The exit code is 0 if your setup passes every test, 1 if it does not or there is no verdict, and 2 for invalid input."
    )
    epilog = """examples:
  distviz stress calm
  distviz stress --proxy-config nginx.conf --recording access.log \\
      --tests none,crash,deploy --objective "p99 <= 400 ms" --output stress.html

exit codes:
  0    your setup passes every test
  1    it fails a test, or there is no verdict
  2    invalid input or command line
  130  interrupted"""

    def add_arguments(self, parser: ArgumentParser) -> None:
        """See --help."""
        parser.add_argument(
            "scenario",
            nargs="?",
            metavar="SCENARIO",
            help="a scenario's or system's key, a file, or - for standard input; optional with --recording, --proxy-config or --preset",
        )
        _add_request(parser)
        add_inputs(parser)
        add_systems(parser)
        add_workers(parser)
        parser.add_argument("--measure", choices=MEASURES, help="the numbers that the table shows (default: failed_or_late)")
        add_output(parser, "save a row per cell (.csv), all results (.json) or the report (.html)")
        parser.add_argument("--json", action="store_true", help="print all results as JSON")
        add_open(parser, "the table with each cell's cause")

    def handle(self, *args: object, scenario: str | None = None, systems: Path | None = None, **options: object) -> None:
        """Print the result, save and open it, and exit with its verdict."""
        try:
            found = self._report(scenario, systems)
        except InputError as error:  # CI must be able to tell a broken file from a failed test
            raise CommandError(str(error), returncode=INVALID_INPUT) from None
        if not found.ok:
            self.stdout.flush()
            sys.exit(NOT_PASSED)

    def _report(self, name: str | None, systems: Path | None) -> "Stress":
        path = output_path(self.options)
        if path and path.suffix.lower() not in SUFFIXES:
            raise CommandError(f"--output must end in {', '.join(SUFFIXES[:-1])} or {SUFFIXES[-1]}.")
        with reported_errors(self), compile_on_demand():  # reading a log also simulates
            use_systems(systems, self.stderr)
            with self.start():
                found = self._run(name)
            self.stdout.write(json.dumps(found.summary, indent=1, ensure_ascii=False) if self.options["json"] else self._format(found))
            if self.options["json"] and found.passed is None:
                self.say("There is no verdict on your setup, so the exit code is 1.")
            if found.url:
                self.say(f"The stress test on the server: {found.url}")
            if path:
                found.save(path)
                self.say(f"Saved the results as {path}.")
        if self.options["open"]:
            show(self, found.html, "stress")
        return found

    def _run(self, name: str | None) -> "Stress":
        from simulator.python_api.errors import DistvizError
        from simulator.python_api.stress_tests import stress
        from simulator.scenarios.slo_text import parse_slo
        from simulator.terminal.inputs import read_scenario

        options, (jobs, server, token) = self.options, workers(self.options)
        tests, params = [*map(_read_test, _split(options, "tests"))], _read_params(options)
        objective = None if options["objective"] is None else parse_slo(str(options["objective"]), "--objective")
        scenario, _plain = read_scenario(name, {**options, "objective": None})
        try:
            with self.forking():
                return stress(
                    scenario,
                    tests or None,
                    params=params or None,
                    objective=objective,
                    strategies=_split(options, "strategies"),
                    all_strategies=bool(options["all_strategies"]),
                    proxy=cast(str | None, options["proxy"]),
                    load=1 if options["load"] is None else cast(float, options["load"]),
                    fault_s=cast(float | None, options["fault_duration"]),
                    seeds=cast(int | None, options["seeds"]),
                    first_seed=1 if options["first_seed"] is None else cast(int, options["first_seed"]),
                    jobs=jobs,
                    server=server,
                    token=token,
                    progress=self.progress.step("Testing"),
                )
        except DistvizError as error:
            raise CommandError(_reword(str(error))) from None

    def _format(self, found: "Stress") -> str:
        from simulator.terminal.page import Page
        from simulator.terminal.stress_report import write_outcome, write_stress

        page, result = Page(self.screen if self.screen.is_terminal else replace(self.screen, width=PIPE_WIDTH)), found.result
        measure = next((known for known in result.measures if known.key == self.options["measure"]), result.measures[0])
        write_stress(page, result, measure)
        page.section("Next")
        for purpose, command in self._suggest(found) if self.screen.is_terminal else ():
            page.command(purpose, command)
        write_outcome(page, result)
        return page.render()

    def _suggest(self, found: "Stress") -> Iterator[tuple[str, str]]:
        def repeat(*added: str, without: str = "") -> str:
            kept = self.flags(*(name for name in (*OWN_OPTIONS, *INPUT_OPTIONS, "systems", "jobs", "server") if name != without))
            scenario = [str(self.options["scenario"])] * bool(self.options["scenario"])
            return command_line(["stress", *scenario, *kept, *["--all-strategies"] * bool(self.options["all_strategies"]), *added])

        offer, more = found.result.offer, found.result.more
        if offer and set(offer.change) == {"load"}:
            yield f"{offer.label}:", repeat("--load", str(offer.change["load"]), without="load")
        if more and set(more.change) == {"all_strategies"}:
            yield f"{more.label}:", repeat("--all-strategies")
        if not self.options["open"]:
            yield "See each cell's cause and chart in the browser:", repeat("--open")


def _add_request(parser: ArgumentParser) -> None:
    parser.add_argument(
        "--tests", action="append", metavar="A,B,C", help="the tests to run, e.g. none,crash,deploy (default: the whole suite)"
    )
    parser.add_argument("--param", action="append", metavar="TEST.NAME=N", help="change a parameter of a test, e.g. slow.factor=10")
    parser.add_argument("--strategies", action="append", metavar="A,B,C", help="strategies to test besides the usual ones")
    parser.add_argument("--all-strategies", action="store_true", help="also test near-duplicates and ideal baselines")
    parser.add_argument("--proxy", metavar="KEY", help="recommend only what this proxy offers, e.g. nginx (default: the scenario's)")
    parser.add_argument("--load", type=float, metavar="FACTOR", help="multiply the scenario's load")
    parser.add_argument(
        "--fault-duration", type=float, metavar="SECONDS", help="how long a fault lasts (default: until timeouts and checks have acted)"
    )
    parser.add_argument("--seeds", type=int, metavar="N", help="seeds per cell (default: 10, or fewer for a large setup)")
    parser.add_argument("--first-seed", type=int, metavar="N", help="first seed (default: 1)")


def _split(options: Mapping[str, object], name: str) -> list[str]:
    items = [item for text in texts(options, name) for item in split_commas(text)]
    if not all(items):
        raise CommandError(f"--{name} expects names that are separated by commas, and none may be empty.")
    return items


def _read_test(text: str) -> str | Mapping[str, object]:
    """A key, or a custom test as JSON."""
    if isinstance(test := value_of(text), dict):
        return test
    if not re.fullmatch(r"[a-z0-9_-]+", text.lower()):
        raise CommandError(f"--tests expects keys (e.g. none,crash,deploy) or custom tests as JSON objects, not {text}.")
    return text.lower()


def _reword(message: str) -> str:
    """A message of the Python API in the terms of the command line."""
    message = re.sub(rf"^({'|'.join(_FLAGS)})(\.\d+(\.key)?)?(?= )", lambda field: _FLAGS[field[1]], with_flag(message))
    message = re.sub(r"^(--.*) or null\.$", r"\1.", message)
    return message.replace("load_scenario(scenario, log=read_log(path))", "--recording FILE")


def _read_params(options: Mapping[str, object]) -> dict[str, float]:
    params = {}
    for pair in texts(options, "param"):
        path, _equals, text = pair.partition("=")
        if not isinstance(value := value_of(text), int | float):
            raise CommandError(f"--param expects TEST.NAME=NUMBER (e.g. slow.factor=10), not {pair}.")
        params[path] = value
    return params
