"""`simulate` with a report for terminals, a progress bar and --open. Piped output is that of the base command."""

from argparse import ArgumentParser
from typing import TYPE_CHECKING

from django.core.management.base import CommandError

from simulator.runs.management.commands import simulate
from simulator.scenarios.mistake import Mistake
from simulator.terminal.browser import add_open, show
from simulator.terminal.command import TerminalCommand
from simulator.terminal.fields import Fields
from simulator.terminal.simulate_report import Details, report, run

if TYPE_CHECKING:
    from simulator.standalone.advice.simulation_advice import Advice
    from simulator.standalone.inputs.simulation_inputs import Inputs


class Command(TerminalCommand, simulate.Command):
    """Runs one scenario."""

    _inputs: "Inputs"
    _details: Details
    _violations_ns: list[int]

    def add_arguments(self, parser: ArgumentParser) -> None:
        """See --help."""
        super().add_arguments(parser)
        add_open(parser, "the run")

    def handle(self, *args: object, **options: object) -> None:
        """Print the result, then open the stage, paused at the first violation."""
        with self.start():
            super().handle(*args, **options)
        if options.get("open"):
            show(self, self._stage, self._inputs.document.system)

    def _output(self, as_json: bool, **given: object) -> str:
        try:
            return super()._output(as_json, **given)
        except (Mistake, CommandError, OSError):
            raise  # the base command reports these in one sentence
        except Exception as error:
            from simulator.terminal.custom_traceback import custom_traceback

            if self.stderr.isatty() and not self.options.get("traceback") and (lines := custom_traceback(error)):
                raise CommandError("\n".join([*lines, "Add --traceback for all frames."])) from None
            raise
        finally:
            self.progress.close()

    def _simulate(self, inputs: "Inputs") -> dict[str, object]:
        summary, self._details = run(inputs, self.progress)
        self._inputs, self._violations_ns = inputs, [violation.count("at_ns") for violation in Fields(summary).rows("breaches")]
        return summary

    def _text(self, inputs: "Inputs", summary: dict[str, object], advice: "Advice") -> str:
        if not self.screen.is_terminal:
            return super()._text(inputs, summary, advice)
        return report(self.screen, self.options, inputs, summary, advice, self._details)

    def _stage(self) -> str:
        from simulator.python_api.scenarios import Scenario
        from simulator.python_api.stage import stage_html

        return stage_html([Scenario(self._inputs)], at_ns=min(self._violations_ns, default=0))
