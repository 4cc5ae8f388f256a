"""Searches many seeds for a violation, on all cores or on a server, and shrinks the fault schedule of a failing one."""

import json
from argparse import ArgumentParser
from collections.abc import Iterator
from pathlib import Path
from typing import TYPE_CHECKING

from simulator.inputs.scenario_files import check_name, document_in
from simulator.judges.consistency.verdict import MODELS
from simulator.scenarios.kernels import compile_on_demand
from simulator.terminal.arguments import add_output, add_set, add_systems, add_workers, output_path, texts, use_systems, workers
from simulator.terminal.browser import add_open, show
from simulator.terminal.command import CommandError, TerminalCommand
from simulator.terminal.process import command_line

if TYPE_CHECKING:
    from simulator.scenarios.document import ScenarioDocument
    from simulator.studies.hunt.results import HuntJson
    from simulator.studies.hunt.verdict import Search

FIRST_SEED, SEEDS = 1, 1000


class Command(TerminalCommand):
    """Searches seeds for a violation."""

    help = (
        "Run a scenario with many seeds under random fault injection. "
        "Report how often an invariant is violated, and a minimal fault schedule."
    )
    _seeds: range
    _failing: "ScenarioDocument | None"
    _violation_ns: int

    def add_arguments(self, parser: ArgumentParser) -> None:
        """See --help."""
        parser.add_argument(
            "scenario",
            metavar="SCENARIO",
            help="a scenario's JSON file, an exported run, - for standard input, or the key of a scenario or system",
        )
        parser.add_argument("--seeds", type=int, default=SEEDS, help=f"number of seeds (default: {SEEDS})")
        parser.add_argument("--first-seed", type=int, default=FIRST_SEED, help=f"first seed (default: {FIRST_SEED})")
        add_set(parser, "override an option, e.g. faulty=promise_is_not_persisted, nemesis.rate_per_s=5, duration_s=10")
        parser.add_argument(
            "--model",
            choices=MODELS,
            default="",
            help="search for histories that violate this consistency model, instead of invariant violations",
        )
        add_systems(parser)
        parser.add_argument("--json", action="store_true", help="print the full result as JSON")
        parser.add_argument(
            "--stop-at-first",
            action="store_true",
            help=("end with the first seed that has a violation; the rate is then that of the seeds that ran, and tends to be too high"),
        )
        add_workers(parser)
        add_output(parser, "save the scenario with the minimal fault schedule, for simulate and as a regression test")
        add_open(parser, "the minimal failing run")

    def handle(
        self, *args: object, systems: Path | None = None, first_seed: int = FIRST_SEED, seeds: int = SEEDS, **options: object
    ) -> None:
        """Print the result, then save and open the failing run."""
        path = output_path(options)
        if options.get("stop_at_first") and options.get("server") is not None:
            raise CommandError("A server always runs all seeds, so --stop-at-first cannot be combined with --server.")
        if systems is None:
            check_name(str(options["scenario"]))
        with compile_on_demand(), self.start(), self.forking():
            use_systems(systems, self.stderr)
            document, found = self._hunt(first_seed, seeds, str(options["model"]))
        self.stdout.write(self._output(found, document))
        if self._failing is None:
            if path or options.get("open"):
                self.say(f"No seed failed, so there is no run to {'save' if path else 'open'}.")
            return
        if path:
            self._save(path, self._failing)
        if options.get("open"):
            show(self, self._stage, self._failing.system)

    def _hunt(self, first_seed: int, seeds: int, model: str) -> tuple["ScenarioDocument", "HuntJson"]:
        from simulator.inputs.overrides import overridden
        from simulator.scenarios.document import parse  # not for --help or a mistyped key: these load the systems
        from simulator.studies.hunt import search

        search.check_seeds(first_seed, seeds, search.MAX_SEED)
        scenario, pairs = document_in(str(self.options["scenario"]))["scenario"], texts(self.options, "pairs")
        document = search.hunted(overridden(parse(scenario), pairs), pairs=pairs)
        request = {"seeds": seeds, "first_seed": first_seed, "model": model, "stop_at_first": bool(self.options.get("stop_at_first"))}
        found = self._search(document, request)
        self._seeds = range(first_seed, first_seed + found["done"])
        return document, found

    def _save(self, path: Path, document: "ScenarioDocument") -> None:
        try:
            path.write_text(json.dumps(document.document(), indent=1, ensure_ascii=False) + "\n", encoding="utf-8")
        except OSError as error:
            raise CommandError(f"{path}: {error.strerror}.") from None
        self.say(f"Saved the failing scenario as {path}.")

    def _report_exception(self, error: BaseException, document: "ScenarioDocument", shrinking: bool = False) -> None:
        """Save the seed that raised `error`. On a terminal, an exception in custom code becomes a short CommandError."""
        from simulator.scenarios.mistake import Mistake
        from simulator.studies.hunt.seed_note import seed_of
        from simulator.terminal.custom_traceback import custom_traceback

        self.progress.close()
        seed = seed_of(error)
        if seed is None or isinstance(error, Mistake):
            return
        path = None if shrinking else output_path(self.options)  # while shrinking, it is not the seed's own faults that raise it
        if path:
            self._save(path, document.model_copy(update={"seed": seed}))
        lines = custom_traceback(error)
        if not lines or self.options.get("traceback") or not self.stderr.stream.isatty():
            return
        again = (
            ["simulate", str(self.options["output"]), *self.flags("systems")]
            if path
            else [*self._same(), "--first-seed", str(seed), "--seeds", "1"]
        )
        when = f"while shrinking the fault schedule of seed {seed}" if shrinking else f"with seed {seed}"
        lines += [f"It was raised {when}. To repeat it (add --traceback for all frames):", f"  {command_line(again)}"]
        raise CommandError("\n".join(lines)) from None

    def _same(self) -> list[str]:
        return ["hunt", str(self.options["scenario"]), *self.flags("pairs", "model", "systems")]

    def _search(self, document: "ScenarioDocument", request: dict[str, object]) -> "HuntJson":
        from simulator.python_api.errors import DistvizError
        from simulator.python_api.job import Job
        from simulator.python_api.studies import run_job
        from simulator.studies.hunt.plan import is_long
        from simulator.studies.hunt.study import HuntStudy

        job = Job(HuntStudy, document, request, {}, self.progress.step("Searching", "seeds"))
        show_attempts = None

        def show_shrinking() -> None:
            nonlocal show_attempts
            if shrinking := job.results["shrinking"]:
                show_attempts = show_attempts or self.progress.step("Shrinking", "attempts")
                if show_attempts:
                    show_attempts(shrinking["tried"])

        job.on_stage = show_shrinking
        try:
            return run_job(job, *workers(self.options), at_once=is_long(job.study.plan))
        except DistvizError:
            raise
        except BaseException as error:
            is_shrinking = not isinstance(job.study.list_tasks(job.results).tasks, range)
            self._report_exception(error, document, is_shrinking)
            raise
        finally:
            self.progress.close()

    def _output(self, found: "HuntJson", document: "ScenarioDocument") -> str:
        from simulator.studies.hunt.verdict import Search, hunt_report
        from simulator.terminal import hunt_text
        from simulator.terminal.simulation_text import assumption_lines

        search = Search.of(document, found, bool(self.options.get("stop_at_first")))
        report, (self._failing, self._violation_ns) = hunt_report(search), _failing_run(search)
        if self.options["json"]:
            return json.dumps({**found, "report": report.document(str)}, indent=1, ensure_ascii=False, allow_nan=False)
        if not self.screen.is_terminal:
            return "\n".join([*hunt_text.lines(dict(found), search), *assumption_lines(report), f"verdict: {report.headline}"])
        from simulator.terminal.page import Page
        from simulator.terminal.report_page import described, write_ending, write_report

        page, first, last = Page(self.screen), self._seeds[0], self._seeds[-1]
        faults = f"{document.config['nemesis']['rate_per_s']:g} faults/s"
        write_report(page, report, [*described(document), faults, f"seed {first}" if first == last else f"seeds {first} to {last}"])
        write_ending(page, report, self._next() if search.checked else ())
        return page.render()

    def _next(self) -> Iterator[tuple[str, str]]:
        same = self._same()
        if self._failing is None:
            more = ["--first-seed", str(self._seeds.stop), "--seeds", str(10 * len(self._seeds)), *self.flags("jobs", "server")]
            more += ["--stop-at-first"] * bool(self.options.get("stop_at_first"))
            yield "Search further seeds:", command_line([*same, *more])
        elif self.options["output"]:
            replay = ["simulate", str(self.options["output"]), *self.flags("systems")]
            yield "Replay the saved scenario; add --open to see it in the browser:", command_line(replay)
        else:
            one_seed = [*same, "--first-seed", str(self._failing.seed), "--seeds", "1"]
            yield "Replay the failing seed and see it in the browser:", command_line([*one_seed, "--open"])
            yield "Save it as a scenario, for simulate:", command_line([*one_seed, "--output", "minimal.json"])

    def _stage(self) -> str:
        from simulator.inputs.simulation_inputs import Inputs
        from simulator.python_api.scenarios import Scenario
        from simulator.python_api.stage import stage_html

        assert self._failing is not None
        return stage_html([Scenario(Inputs(self._failing))], at_ns=self._violation_ns)


def _failing_run(search: "Search") -> tuple["ScenarioDocument | None", int]:
    """The minimal scenario and the time of its violation. If the violation needs the nemesis itself, the whole failing seed."""
    from simulator.studies.hunt import minimization

    if not (shrunk := search.shrinking):
        return None, 0
    if shrunk["breach"]:
        return minimization.scheduled(search.document, shrunk), shrunk["breach"]["at_ns"]
    return search.document.model_copy(update={"seed": shrunk["seed"]}), search.tally["earliest"][0]["at_ns"]
