"""Runs a suite of faults against a load balancer's strategies or a diagram's components, and exits with the verdict."""

import json
from argparse import ArgumentParser
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, cast

from simulator.scenarios.kernels import compile_on_demand
from simulator.terminal.arguments import (
    add_inputs,
    add_output,
    add_systems,
    add_workers,
    output_paths,
    use_systems,
)
from simulator.terminal.browser import add_open, show
from simulator.terminal.command import TerminalCommand
from simulator.terminal.configuration_argument import adopt_configuration
from simulator.terminal.process import FIND_A_FIX, command_line
from simulator.terminal.suite_options import (
    INVALID_INPUT,
    NOT_PASSED,
    add_suite,
    fit_screen,
    is_brief,
    read_suite,
    repeat_suite,
    reword_suite,
    split_names,
)

if TYPE_CHECKING:
    from simulator.python_api.stress_results import Stress

SUFFIXES = (".csv", ".json", ".html")
MEASURES = ("failed_or_late", "p99", "recovery")
OWN_OPTIONS = ("strategies", "proxy", "measure")


class Command(TerminalCommand):
    """Runs a stress test."""

    help = (
        "Test a load balancer's setup and the other strategies against a suite of faults, or each component of a diagram. "
        "The exit code is 0 if your setup passes every test, 1 if it does not or there is no verdict, and 2 for invalid input. "
        "With --base, test what an edit of a proxy's configuration changes; the exit code is then 1 only if a test gets worse."
    )
    epilog = """examples:
  distviz stress calm
  helm template shop ./chart | distviz stress -
  distviz stress --proxy-config nginx.conf --recording access.log \\
      --tests none,crash,deploy --objective "p99 <= 400 ms" --output stress.html
  distviz stress --proxy-config nginx.conf --base <(git show main:nginx.conf) \\
      --recording access.log -o comment.md -o distviz.sarif

exit codes:
  0    your setup passes every test; with --base, no test gets worse
  1    it fails a test, or there is no verdict; with --base, a test gets worse
  2    invalid input or command line
  3    with --base, an internal error
  130  interrupted"""
    error_code = INVALID_INPUT
    reword = staticmethod(reword_suite)

    def add_arguments(self, parser: ArgumentParser) -> None:
        """See --help."""
        add_suite(parser)
        _add_rows(parser)
        add_inputs(parser)
        parser.add_argument("--base", metavar="FILE", help="compare --proxy-config with this earlier version: a file, a folder or -")
        add_systems(parser)
        add_workers(parser)
        parser.add_argument("--measure", choices=MEASURES, help="the numbers that the table shows (default: failed_or_late)")
        formats = "save a row per cell (.csv), all results (.json) or the report (.html); with --base, .json, a comment (.md) or .sarif"
        add_output(parser, f"{formats}; repeatable", is_repeatable=True)
        parser.add_argument("--json", action="store_true", help="print all results as JSON")
        add_open(parser, "the table with each cell's cause")

    def handle(self, *args: object, systems: Path | None = None, proxy: str | None = None, **options: object) -> None:
        """Print the result, save and open it, and exit with its verdict."""
        self.options = adopt_configuration(self.options)
        if self.options["base"] is not None:
            from simulator.terminal.edit_command import compare_with_base

            compare_with_base(self)
            return
        paths = output_paths(self.options, SUFFIXES)
        with compile_on_demand():  # reading a log also simulates
            use_systems(systems, self.stderr)
            with self.start():
                found = self._run(proxy)
            self.stdout.write(json.dumps(found.summary, indent=1, ensure_ascii=False) if self.options["json"] else self._format(found))
            if self.options["json"] and found.passed is None:
                self.say("There is no verdict on your setup, so the exit code is 1.")
            if found.url:
                self.say(f"The stress test on the server: {found.url}")
            for path in paths:
                found.save(path)
                self.say(f"Saved the results as {path}.")
        if self.options["open"]:
            show(self, found.html, "stress")
        self.exit_with(0 if found.ok else NOT_PASSED)

    def _run(self, proxy: str | None) -> "Stress":
        from simulator.python_api.stress_tests import stress
        from simulator.terminal.inputs import read_scenario

        options, arguments = self.options, read_suite(self.options)
        scenario, _plain = read_scenario(cast(str | None, options["scenario"]), {**options, "objective": None})
        self.learn_typos(scenario.inputs.setup)
        with self.forking():
            return stress(
                scenario,
                **arguments,
                strategies=split_names(options, "strategies"),
                all_strategies=bool(options["all_strategies"]),
                proxy=proxy,
                progress=self.progress.step("Testing"),
            )

    def _format(self, found: "Stress") -> str:
        from simulator.terminal.brief_report import Room, fit_page, write_brief_stress
        from simulator.terminal.page import Page
        from simulator.terminal.pool_listing import write_pools
        from simulator.terminal.stress_report import write_outcome, write_stress

        result = found.result
        measure = next((known for known in result.measures if known.key == self.options["measure"]), result.measures[0])
        commands = list(self._suggest(found)) if self.screen.is_terminal else []

        def finish(page: Page, commands: Sequence[tuple[str, str]]) -> Page:
            for purpose, command in commands:
                page.command(purpose, command)
            write_outcome(page, result, found.scenario.document)
            return page

        def write_briefly(room: Room) -> Page:
            page = Page(fit_screen(self.screen))
            write_brief_stress(page, found, measure, room)
            return finish(page, commands[: 2 if result.subject == "pools" else room.has_commands])

        if is_brief(self.options, result.subject):
            return fit_page(write_briefly, found).render()
        page = Page(fit_screen(self.screen))
        write_stress(page, result, measure)
        write_pools(page, found.scenario.document)
        page.section("Next")
        return finish(page, commands).render()

    def _suggest(self, found: "Stress") -> Iterator[tuple[str, str]]:
        def repeat(*added: str, without: str = "") -> str:
            words = repeat_suite(self.options, *OWN_OPTIONS, without=without)
            return command_line(["stress", *words, *["--all-strategies"] * bool(self.options["all_strategies"]), *added])

        if found.passed is False:
            yield FIND_A_FIX, command_line(["fix", *repeat_suite(self.options)])
        if found.result.subject == "pools" and found.result.rows and self.options["proxy_config"]:
            busiest = found.result.rows[0].title
            yield f"Compare the strategies for {busiest}:", repeat("--upstream", busiest)
        offer, more = found.result.offer, found.result.more
        if offer and set(offer.change) == {"load"}:
            yield f"{offer.label}:", repeat("--load", str(offer.change["load"]), without="load")
        if more and set(more.change) == {"all_strategies"}:
            yield f"{more.label}:", repeat("--all-strategies")
        if not self.options["open"]:
            yield "See each cell's cause and chart in the browser:", repeat("--open")


def _add_rows(parser: ArgumentParser) -> None:
    parser.add_argument("--strategies", action="append", metavar="A,B,C", help="strategies to test besides the usual ones")
    parser.add_argument("--all-strategies", action="store_true", help="also test near-duplicates and ideal baselines")
    parser.add_argument("--proxy", metavar="KEY", help="recommend only what this proxy offers, e.g. nginx (default: the scenario's)")
