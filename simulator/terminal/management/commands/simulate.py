"""Runs one scenario, and prints a report for a terminal, `key: value` lines for a pipe, or JSON."""

from argparse import ArgumentParser, BooleanOptionalAction
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING

from simulator.inputs.errors import InputError
from simulator.inputs.scenario_files import check_name
from simulator.scenarios.kernels import compile_on_demand
from simulator.scenarios.mistake import Mistake
from simulator.terminal import simulation_text
from simulator.terminal.arguments import add_inputs, add_output, add_systems, output_path, use_systems
from simulator.terminal.browser import add_open, save, show
from simulator.terminal.command import CommandError, TerminalCommand
from simulator.terminal.process import INPUT_OPTIONS
from simulator.terminal.simulate_report import Finished, report_text, run, run_alternatives

if TYPE_CHECKING:
    from simulator.inputs.simulation_inputs import Inputs


class Command(TerminalCommand):
    """Runs one scenario."""

    help = "Simulate a scenario and print its summary and digest. Needs no running server."
    _engine: dict[str, bytes] | None = None

    def add_arguments(self, parser: ArgumentParser) -> None:
        """See --help."""
        parser.add_argument(
            "scenario",
            nargs="?",
            metavar="SCENARIO",
            help=(
                "a scenario's JSON file, an exported run, - for standard input, or the key of a scenario or system; "
                "optional with --recording, --proxy-config or --preset"
            ),
        )
        parser.add_argument("--seed", type=int, help="override the scenario's seed")
        add_inputs(parser)
        add_systems(parser)
        parser.add_argument("--json", action="store_true", help="print the full summary and the report as JSON")
        parser.add_argument(
            "--causes",
            action=BooleanOptionalAction,
            help="if the run has a problem, find its causes by simulating alternatives (default: only on a terminal, without --json)",
        )
        add_open(parser, "the run")
        add_output(parser, "save the run as one HTML file that plays offline")
        parser.add_argument(
            "--interactive", action="store_true", help="with --open or --output: include the engine, so that faults can be injected offline"
        )

    def handle(self, *args: object, systems: Path | None = None, **options: object) -> None:
        """Print the result, then open the stage, paused at the first violation."""
        output = output_path(options)
        if output and output.suffix.lower() not in (".html", ".htm"):
            raise CommandError("--output saves the stage, so the name must end in .html. For the summary, use --json.")
        if options["interactive"] and not (output or options["open"]):
            raise CommandError("--interactive needs --open or --output FILE.html.")
        with self.start():
            if options["scenario"] is not None and systems is None:
                check_name(str(options["scenario"]))
            with compile_on_demand():
                use_systems(systems, self.stderr)
                with self._shortening_tracebacks():
                    finished, text = self._simulate()
        self.stdout.write(text)
        page = cache(lambda: _stage(finished, self._engine))
        if output:
            save(self, page, output)
        if options["open"]:
            show(self, page, finished.inputs.document.system)
        if self.screen.is_terminal and not options["json"] and options.get("causes") is not False and finished.report.severity.is_problem:
            self._write_causes(finished)

    def _write_causes(self, finished: Finished) -> None:
        from simulator.terminal.causes_text import causes_page

        self.stdout.stream.flush()
        with self.start(), self._shortening_tracebacks():
            causes = run_alternatives(finished, self.progress)
        if causes.lane is not None:
            self.stdout.write(causes_page(self.screen, causes).lstrip("\n"))

    @contextmanager
    def _shortening_tracebacks(self) -> Iterator[None]:
        """On a terminal, an exception in custom code becomes a CommandError with only that code's frames."""
        try:
            yield
        except (Mistake, InputError, OSError):
            raise  # each becomes one sentence
        except Exception as error:
            from simulator.terminal.custom_traceback import custom_traceback

            if self.stderr.stream.isatty() and not self.options["traceback"] and (lines := custom_traceback(error)):
                raise CommandError("\n".join([*lines, "Add --traceback for all frames."])) from None
            raise

    def _simulate(self) -> tuple[Finished, str]:
        from simulator.inputs.simulation_inputs import Options, read_inputs

        inputs = read_inputs(Options(**{name: self.options[name] for name in ("scenario", "seed", *INPUT_OPTIONS)}))  # type: ignore[arg-type]
        self._engine = self._engine_for(inputs) if self.options["interactive"] else None
        finished = run(inputs, self.progress)
        if self.screen.is_terminal and not self.options["json"]:
            self.learn_typos(inputs.setup)
            return finished, report_text(self.screen, self.options, finished)
        causes = run_alternatives(finished, self.progress) if self.options.get("causes") else None
        if self.options["json"]:
            summary = dict(finished.summary) | ({"causes": causes.document(str)} if causes else {})
            return finished, simulation_text.as_json(inputs, summary, finished.advice, finished.report)
        text = simulation_text.as_lines(finished.summary, finished.advice, finished.report)
        if causes:
            from simulator.terminal.causes_text import causes_lines

            text = "\n".join([text, *causes_lines(causes)])
        return finished, text

    def _engine_for(self, inputs: "Inputs") -> dict[str, bytes]:
        from simulator.python_api.errors import DistvizError
        from simulator.python_api.scenarios import Scenario
        from simulator.python_api.stage import engine_for

        self.progress.step("Preparing the engine for the browser")
        try:
            return engine_for(Scenario(inputs))
        except DistvizError as error:
            raise CommandError(f"--interactive: {error}") from None


def _stage(finished: Finished, engine: dict[str, bytes] | None) -> str:
    from simulator.python_api.scenarios import Scenario
    from simulator.python_api.stage import stage_html

    violations_ns = [finding.at_ns or 0 for finding in finished.report.findings if finding.kind == "violation"]
    return stage_html([Scenario(finished.inputs)], at_ns=min(violations_ns, default=0), engine=engine)
