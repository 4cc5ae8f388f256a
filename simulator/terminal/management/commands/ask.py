"""Answers one of the workbench's what-if questions about a diagram, and exits with the verdict."""

import json
from argparse import ArgumentParser
from collections.abc import Iterator
from pathlib import Path
from typing import TYPE_CHECKING, cast

from simulator.scenarios.kernels import compile_on_demand
from simulator.terminal.arguments import add_output, add_set, add_systems, add_workers, output_path, use_systems, workers
from simulator.terminal.command import CommandError, TerminalCommand
from simulator.terminal.import_options import IMPORT_FLAGS, add_import_options
from simulator.terminal.process import command_line
from simulator.terminal.suite_options import INVALID_INPUT, NOT_PASSED, fit_screen, reword_suite

if TYPE_CHECKING:
    from simulator.python_api.question_results import Answer
    from simulator.python_api.scenarios import Scenario

SUFFIXES = (".csv", ".json")
REPEATED = (*IMPORT_FLAGS, "pairs", "objective", "seed", "recording", "mapping", "systems", "jobs", "server")


class Command(TerminalCommand):
    """The command-line counterpart of POST /api/questions/."""

    help = (
        "Answer a what-if question about a diagram, traces, a Compose file or Kubernetes manifests. Without a question, list them. "
        "The exit code is 0 if the answer is certain and reports no problem, 1 otherwise, and 2 for invalid input."
    )
    epilog = """examples:
  distviz ask architecture-retry-storm
  distviz ask traces.json capacity --sampling-rate 10% --objective "p99 <= 500 ms"
  distviz ask compose.yaml down db --rate 200

exit codes:
  0    the answer is certain and reports no problem
  1    it reports a problem, or is a range or "Cannot tell"
  2    invalid input or command line
  130  interrupted"""
    error_code = INVALID_INPUT
    reword = staticmethod(reword_suite)

    def add_arguments(self, parser: ArgumentParser) -> None:
        """See --help."""
        parser.add_argument(
            "scenario",
            metavar="SCENARIO",
            help="a scenario's key or file, a file or folder that `import` reads, or - for a scenario on standard input",
        )
        parser.add_argument("question", nargs="?", metavar="QUESTION", help="capacity, recovery, slower, down, size or warm")
        parser.add_argument("component", nargs="?", metavar="COMPONENT", help="the component in question; for recovery, the one to disturb")
        parser.add_argument("--mitigation", metavar="KEY", help="for recovery: the remedy to try, retry_budget or load_shedding")
        _add_scenario_options(parser)
        add_import_options(parser.add_argument_group("import options, as for import"))
        add_systems(parser)
        add_workers(parser)
        add_output(parser, "save the measured cases or the cells of the recovery maps (.csv), or the answer (.json)")
        parser.add_argument("--json", action="store_true", help="print the answer, or the questions, as JSON")

    def handle(self, *args: object, scenario: str, question: str | None = None, systems: Path | None = None, **options: object) -> None:
        """Print the answer and exit with its verdict, or print the questions."""
        with compile_on_demand():  # traces are calibrated by simulating
            use_systems(systems, self.stderr)
            if question is None:
                return self._list(scenario)
            answer = self._answer(scenario, question)
        self.exit_with(0 if answer.ok else NOT_PASSED)

    def _list(self, name: str) -> None:
        from simulator.studies.question.offered import list_offers
        from simulator.terminal.ask_inputs import is_import, read_diagram
        from simulator.terminal.ask_report import write_offers
        from simulator.terminal.page import Page

        if unused := self.flags("mitigation", "output"):
            raise CommandError(f"{unused[0]} needs a question. To list the questions, leave it out.")
        with self.start():
            scenario = read_diagram(name, self.options)
            offers = list_offers(scenario.document)
        if self.options["json"]:
            return self.stdout.write(json.dumps([offer._asdict() for offer in offers], indent=1, ensure_ascii=False))
        page = Page(fit_screen(self.screen))
        write_offers(page, scenario.title, offers, self._format_command)
        page.space()
        if is_import(name, self.options):
            page.prose("What breaks it? Save the scenario with `import`; then `stress` tests each component against each fault.")
        else:
            stress = ["stress", name, *self.flags("pairs", "objective", "recording", "mapping", "systems")]
            page.command("What breaks it? Test each component against each fault:", command_line(stress))
        self.stdout.write(page.render())

    def _answer(self, name: str, question: str) -> "Answer":
        from simulator.terminal.ask_inputs import read_diagram

        path = output_path(self.options, suffixes=SUFFIXES)
        with self.start():
            answer = self._ask(read_diagram(name, self.options), question)
        self.stdout.write(json.dumps(answer.summary, indent=1, ensure_ascii=False) if self.options["json"] else self._format(answer))
        if answer.url:
            self.say(f"The question on the server: {answer.url}")
        if path:
            answer.save(path)
            self.say(f"Saved the answer as {path}.")
        return answer

    def _ask(self, scenario: "Scenario", question: str) -> "Answer":
        from simulator.python_api.questions import ask

        component, mitigation = (cast(str | None, self.options[name]) for name in ("component", "mitigation"))
        jobs, server, token = workers(self.options)
        progress = self.progress.step("Simulating")
        with self.forking():
            return ask(scenario, question, component, mitigation=mitigation, jobs=jobs, server=server, token=token, progress=progress)

    def _format(self, answer: "Answer") -> str:
        from simulator.terminal.ask_report import write_answer
        from simulator.terminal.page import Page
        from simulator.terminal.report_page import write_ending

        page = Page(fit_screen(self.screen))
        write_answer(page, answer)
        write_ending(page, answer.report, self._suggest(answer) if self.screen.is_terminal else ())
        return page.render()

    def _suggest(self, answer: "Answer") -> Iterator[tuple[str, str]]:
        if answer.scenario.document.objective is None:
            words = [answer.question, *filter(None, [answer.component]), *self.flags("mitigation")]
            yield "The SLO is assumed. Ask with your own:", self._format_command(*words, "--objective", "p99 <= 500 ms")
        yield "List the other questions:", self._format_command()

    def _format_command(self, *words: str) -> str:
        return command_line(["ask", str(self.options["scenario"]), *words, *self.flags(*REPEATED)])


def _add_scenario_options(parser: ArgumentParser) -> None:
    group = parser.add_argument_group("scenario options")
    add_set(group, "override an option, e.g. parts.0.arrivals.rate_per_s=200; see `list options`")
    group.add_argument("--objective", metavar="SLO", help='the SLO, e.g. "p99 <= 300 ms, at most 0.1 %% errors"')
    group.add_argument("--seed", type=int, help="override the scenario's seed")
    group.add_argument("--recording", metavar="FILE", help="the request log that the diagram's clients replay")
    group.add_argument("--mapping", metavar="JSON", help="the log's column mapping (default: detected)")
