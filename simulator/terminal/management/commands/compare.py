"""Runs 2 to 4 variants of a scenario on the same traffic and shows them side by side."""

import json
from argparse import ArgumentParser
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import TYPE_CHECKING

from simulator.scenarios.files import builtin_files
from simulator.scenarios.kernels import compile_on_demand
from simulator.terminal.arguments import add_inputs, add_systems, texts, use_systems, varied
from simulator.terminal.browser import add_open, show
from simulator.terminal.command import EXIT_CODES, TerminalCommand
from simulator.terminal.process import INPUT_OPTIONS, command_line

if TYPE_CHECKING:
    from simulator.python_api.comparisons import Comparison
    from simulator.scenarios.document import ScenarioDocument


class Command(TerminalCommand):
    """Compares lanes."""

    help = "Run 2 to 4 strategies or option sets with the same seed, traffic and actions, and compare their results."
    epilog = f"""examples:
  distviz compare one-slow-server round_robin least_connections
  distviz compare calm --vary servers=8,10,12
  distviz compare raft-first-election servers=3 servers=5,network.loss=0.1
  distviz compare --recording access.log --proxy-config nginx.conf least_conn

{EXIT_CODES}"""

    def add_arguments(self, parser: ArgumentParser) -> None:
        """See --help."""
        parser.add_argument(
            "scenario",
            nargs="?",
            metavar="SCENARIO",
            help=("a built-in scenario's key, a file, or - for standard input; optional with --recording, --proxy-config or --preset"),
        )
        parser.add_argument(
            "lanes",
            nargs="*",
            metavar="LANE",
            help=(
                "a load-balancing strategy, a protocol's planted bug, KEY=VALUE[,KEY=VALUE], or `current` for the unchanged scenario, "
                "which a single lane is compared with (default: the lanes that the scenario suggests)"
            ),
        )
        parser.add_argument(
            "--vary",
            action="append",
            default=[],
            metavar="KEY=A,B",
            help=("one lane for each value of an option; repeat it for every combination"),
        )
        parser.add_argument("--seed", type=int, help="override the scenario's seed")
        add_inputs(parser)
        add_systems(parser)
        parser.add_argument("--json", action="store_true", help="print the verdict and each lane's full summary as JSON")
        add_open(parser, "the lanes side by side")

    def handle(self, *args: object, systems: Path | None = None, **options: object) -> None:
        """Print the comparison."""
        with compile_on_demand():  # reading a log also simulates
            use_systems(systems, self.stderr)
            name, words = self._positionals()
            with self.start() as progress:
                from simulator.python_api.comparisons import compare
                from simulator.terminal.inputs import read_scenario
                from simulator.terminal.lanes import lanes_of

                values = varied(options)
                scenario, plain = read_scenario(name, options)
                lanes = lanes_of(scenario.document, words, values, plain)
                comparison = compare(scenario, lanes, progress=progress.step("Simulating"))
        self.stdout.write(_json(comparison, lanes) if options["json"] else self._text(comparison))
        if options["open"]:
            show(self, comparison.html, "comparison")

    def _positionals(self) -> tuple[str | None, list[str]]:
        """Where the scenario is optional, a first word that names none is a lane."""
        from simulator.custom_systems import folder

        first, lanes = self.options["scenario"], texts(self.options, "lanes")
        if not isinstance(first, str):
            return None, lanes
        is_scenario = first in ("-", *builtin_files(), *folder.scenarios()) or first.endswith(".json") or Path(first[:255]).is_file()
        is_optional = any(self.options[name] for name in ("recording", "proxy_config", "preset"))
        return (None, [first, *lanes]) if is_optional and not is_scenario else (first, lanes)

    def _text(self, comparison: "Comparison") -> str:
        from simulator.terminal.compare_report import write_comparison
        from simulator.terminal.page import Page
        from simulator.terminal.report_page import write_ending

        page = Page(self.screen)
        write_comparison(page, comparison)
        if self.screen.is_terminal:
            write_ending(page, comparison.report, self._next(comparison))
        return page.render()

    def _next(self, comparison: "Comparison") -> Iterator[tuple[str, str]]:
        name, words = self._positionals()
        scenario, same = [name] if name else [], self.flags(*INPUT_OPTIONS, "systems")
        if not self.options["open"]:
            yield (
                "Play the lanes side by side in the browser:",
                command_line(["compare", *scenario, *words, *self.flags("vary", "seed"), *same, "--open"]),
            )
        documents = [run.scenario.document for run in comparison.runs.values()]
        vary = [] if words else self.flags("vary")
        only_strategies_differ = all(lane.config | {"strategy": 0} == documents[0].config | {"strategy": 0} for lane in documents)
        if not self.options["vary"] and documents[0].system == "load_balancer" and only_strategies_differ:
            names = list(dict.fromkeys(map(_strategy_value, documents)))
            vary = ["--vary", f"strategy={','.join(names)}"] if len(names) == len(documents) else []
        if vary and documents[0].facts.has_experiments:
            yield "Repeat it over many seeds, with confidence intervals:", command_line(["experiment", *scenario, *vary, *same])


def _strategy_value(document: "ScenarioDocument") -> str:
    """A load balancer's strategy as a value for --vary: its name, or JSON if an option differs from its default."""
    name = str(document.config["strategy"]["name"])
    options = {"name": name} | document.options.model_dump(mode="json", exclude_defaults=True, include={"strategy"}).get("strategy", {})
    return json.dumps(options, separators=(",", ":")) if len(options) > 1 else name


def _json(comparison: "Comparison", lanes: Mapping[str, Mapping[str, object]]) -> str:
    rows = [{"label": label, "options": lanes[label], "summary": run.summary} for label, run in comparison.runs.items()]
    seed = next(iter(comparison.runs.values())).seed
    result = {
        "verdict": comparison.verdict,
        "seed": seed,
        "warnings": comparison.warnings,
        "lanes": rows,
        "report": comparison.report.document(str),
    }
    return json.dumps(result, indent=1, ensure_ascii=False, allow_nan=False)
