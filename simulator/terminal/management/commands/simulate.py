"""`simulate` with a report for terminals, a progress bar and --open. Piped output is that of the base command."""

from argparse import ArgumentParser
from collections.abc import Iterator
from typing import TYPE_CHECKING

from django.core.management.base import CommandError

from simulator.runs import Mistake
from simulator.runs.management.commands import simulate
from simulator.terminal.browser import add_open, show
from simulator.terminal.command import INPUT_OPTIONS, TerminalCommand, command_line

if TYPE_CHECKING:
    from simulator.engine.action import Action
    from simulator.runs.management.simulation_advice import Advice
    from simulator.runs.management.simulation_inputs import Inputs


class Command(TerminalCommand, simulate.Command):
    """Runs one scenario."""

    _inputs: "Inputs"
    _refused: list[tuple["Action", str]]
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
        from simulator.scenarios import play

        playing = play.prepare(inputs.document, inputs.seed, inputs.journal, inputs.recordings)
        update = self.progress.step("Simulating")
        summary = play.finish(playing, (lambda: update(playing.now_ns, playing.plan.duration_ns)) if update else None)
        self._inputs, self._refused = inputs, playing.skipped
        self._violations_ns = [violation["at_ns"] for violation in summary.get("breaches", ())]
        self.progress.step("Computing intervals")
        return summary

    def _text(self, inputs: "Inputs", summary: dict[str, object], advice: "Advice") -> str:
        if not self.screen.is_terminal:
            return super()._text(inputs, summary, advice)
        from simulator.terminal.fields import Fields
        from simulator.terminal.page import Page
        from simulator.terminal.run_report import write_ending, write_run

        page, seed = Page(self.screen), inputs.document.seed if inputs.seed is None else inputs.seed
        notes = Fields(vars(advice) | {"overridden": inputs.overridden})
        write_ending(page, write_run(page, inputs.document, seed, Fields(summary), notes, self._refused), self._next(inputs))
        return page.render()

    def _next(self, inputs: "Inputs") -> Iterator[tuple[str, str]]:
        scenario, facts = [str(self.options["scenario"])] * bool(self.options["scenario"]), inputs.document.facts
        same = [*scenario, *self.flags(*INPUT_OPTIONS, "seed", "systems")]
        if not self.options["open"]:
            purpose = "See the violation and its causes in the browser:" if self._violations_ns else "Play this run in the browser:"
            yield purpose, command_line(["simulate", *same, "--open"])
        if inputs.log or inputs.setup or inputs.journal or not scenario:
            return
        if facts.kernel == "actors" and not facts.compiled and any(check.always for check in facts.properties):
            hunt = ["hunt", *scenario, *self.flags("pairs", "systems")]
            yield "Search many seeds under random faults, and shrink a failing one:", command_line(hunt)
        elif inputs.document.compare or (inputs.overridden and facts.kernel == "traffic"):
            strategies = [] if inputs.document.compare else ["round_robin", "least_connections"]
            yield "Compare alternatives on the same traffic:", command_line(["compare", *scenario, *strategies, *same[1:]])

    def _stage(self) -> str:
        from simulator.python_api.scenarios import Scenario
        from simulator.python_api.stage import stage_html

        return stage_html([Scenario(self._inputs)], at_ns=min(self._violations_ns, default=0))
