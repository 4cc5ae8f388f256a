"""Runs every combination of some options' values over many seeds, and reports estimates with confidence intervals."""

import json
import re
from argparse import ArgumentParser
from collections.abc import Iterator
from pathlib import Path
from typing import TYPE_CHECKING

from simulator.scenarios.kernels import compile_on_demand
from simulator.terminal.arguments import (
    add_inputs,
    add_output,
    add_systems,
    add_workers,
    output_path,
    texts,
    use_systems,
    value_of,
    varied,
    workers,
)
from simulator.terminal.browser import add_open, show
from simulator.terminal.command import EXIT_CODES, CommandError, TerminalCommand
from simulator.terminal.errors import with_flag
from simulator.terminal.process import INPUT_OPTIONS, command_line

if TYPE_CHECKING:
    from simulator.python_api.errors import DistvizError
    from simulator.python_api.experiment_results import Experiment
    from simulator.scenarios.document import ScenarioDocument

SUFFIXES = (".csv", ".json", ".html", ".svg")
_AXIS_FIELD = re.compile(r"axes\.(\d+)\.(?:path|values\.(\d+))")


class Command(TerminalCommand):
    """Runs a grid experiment."""

    help = (
        "Run every combination of the varied options with the same seeds, on all cores or on a server. "
        "Report which is best, and each metric with its 95 % confidence interval."
    )
    epilog = f"""examples:
  distviz experiment one-slow-server --vary strategy=round_robin,least_connections
  distviz experiment calm --vary servers=12,16 --vary arrivals.rate_per_s=80,100 \\
      --objective "p99 <= 800 ms" --output results.csv

{EXIT_CODES}"""

    def add_arguments(self, parser: ArgumentParser) -> None:
        """See --help."""
        parser.add_argument(
            "scenario",
            nargs="?",
            metavar="SCENARIO",
            help=("a scenario's or system's key, a file, or - for standard input; optional with --recording, --proxy-config or --preset"),
        )
        parser.add_argument(
            "--vary",
            action="append",
            default=[],
            metavar="KEY=A,B,C",
            help=("an option and the values to test; repeat it for every combination (default: a proposal for the scenario)"),
        )
        parser.add_argument("--seeds", type=int, metavar="N", help="seeds per configuration (default: 10)")
        parser.add_argument("--first-seed", type=int, default=1, metavar="N", help="first seed (default: 1)")
        parser.add_argument("--warm-up", type=float, metavar="SECONDS", help="time that is not measured (default: found by a pilot run)")
        add_inputs(parser)
        add_systems(parser)
        add_workers(parser)
        add_output(parser, "save a row per configuration (.csv), all results (.json), the report (.html) or the chart (.svg)")
        parser.add_argument("--json", action="store_true", help="print all results as JSON")
        add_open(parser, "the report with its charts")

    def handle(self, *args: object, scenario: str | None = None, systems: Path | None = None, **options: object) -> None:
        """Print the results, then save and open them."""
        path = output_path(options, suffixes=SUFFIXES)
        with compile_on_demand():  # reading a log also simulates
            use_systems(systems, self.stderr)
            with self.start():
                result = self._run(scenario, *(options[name] for name in ("seeds", "first_seed", "warm_up")))  # type: ignore[arg-type]
            self.stdout.write(json.dumps(result.summary, indent=1, ensure_ascii=False) if options["json"] else self._text(result))
            if result.url:
                self.say(f"The experiment on the server: {result.url}")
            if path:
                result.save(path)
                self.say(f"Saved the results as {path}.")
        if options["open"]:
            show(self, result.html, "experiment")

    def _run(self, name: str | None, seeds: int | None, first_seed: int, warm_up_s: float | None) -> "Experiment":
        from simulator.python_api.errors import DistvizError
        from simulator.python_api.experiments import experiment
        from simulator.terminal.inputs import read_scenario
        from simulator.terminal.lanes import axis_of

        values, (jobs, server, token) = varied(self.options), workers(self.options)
        changes = texts(self.options, "pairs")
        if warm_up_s is not None and any(pair.startswith("duration_s=") for pair in changes):
            changes.insert(0, f"warm_up_s={warm_up_s}")  # the scenario's own warm-up may be longer than the new duration
        scenario, _plain = read_scenario(name, {**self.options, "pairs": changes})
        if not scenario.document.facts.has_experiments:
            raise CommandError(f"The system {scenario.system} has no experiments. Use compare for single runs, or hunt for many seeds.")
        axes = dict(axis_of(scenario.document, key, typed) for key, typed in values.items())
        if len(axes) < len(values):
            raise CommandError("--vary has the same option twice, under different names.")
        pairs = [pair.partition("=") for pair in texts(self.options, "pairs")]
        resampling = {key: value_of(text) for key, _equals, text in pairs if key.endswith("resampled")}  # else the API turns it on
        try:
            with self.forking():
                return experiment(
                    scenario,
                    axes or None,
                    options=resampling,
                    seeds=seeds,
                    first_seed=first_seed,
                    warm_up_s=warm_up_s,
                    jobs=jobs,
                    server=server,
                    token=token,
                    progress=self.progress.step("Simulating", "runs"),
                )
        except DistvizError as error:
            raise CommandError(_in_flags(error, scenario.document, values)) from None

    def _text(self, result: "Experiment") -> str:
        from simulator.studies.experiment.verdict.tables import brief
        from simulator.terminal.page import Page
        from simulator.terminal.report_page import described, write_ending, write_report, write_table

        page, report, document = Page(self.screen), result.report, result.scenario.document
        write_report(page, report, described(document, document.model_copy(update={"config": {}})), tables=False)  # an axis may be the bug
        write_table(page, brief(report.tables[0]), len(result.cells))
        if self.screen.is_terminal:
            write_ending(page, report, self._next())
        return page.render()

    def _next(self) -> Iterator[tuple[str, str]]:
        first_seed = self.flags("first_seed") * (self.options["first_seed"] != 1)
        same = [
            "experiment",
            *[str(self.options["scenario"])] * bool(self.options["scenario"]),
            *self.flags("vary", "seeds", "warm_up", *INPUT_OPTIONS, "systems", "jobs", "server"),
            *first_seed,
        ]
        if not self.options["open"]:
            yield "See the charts and the report in the browser:", command_line([*same, "--open"])


def _in_flags(error: "DistvizError", document: "ScenarioDocument", values: dict[str, list[str]]) -> str:
    """The API's message in the terms of the command line. A wrong path is explained as it would be for --set."""
    from simulator.inputs.overrides import WHOLE, overridden

    found = _AXIS_FIELD.match(error.field)
    if not (found and values):
        return with_flag(str(error))
    key = list(values)[int(found[1])]
    pair = f"{key}={values[key][int(found[2] or 0)]}"
    if key.split(".")[0] in WHOLE:
        return f"--vary takes only the system's options, and {key} belongs to the scenario. Use --set {pair} for all runs."
    if not found[2]:
        overridden(document, [pair])
    return re.sub(r'axes\["[^"]*"\](\[\d+\][\w.]*)?', lambda _name: f"--vary {pair}", str(error))
