"""`hunt` on all cores or on a server, with a report for terminals, progress bars, --output and --open."""

import json
from argparse import ArgumentParser
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import TYPE_CHECKING

from django.core.management.base import CommandError

from simulator.runs.management.commands import hunt
from simulator.standalone.kernels import compile_at_once
from simulator.terminal.arguments import add_output, add_workers, output_path, workers
from simulator.terminal.browser import add_open, show
from simulator.terminal.command import TerminalCommand
from simulator.terminal.errors import with_flag
from simulator.terminal.fields import Fields
from simulator.terminal.process import command_line

if TYPE_CHECKING:
    from simulator.python_api.pool import Pool
    from simulator.scenarios.document import ScenarioDocument

Result = dict[str, object]


class Command(TerminalCommand, hunt.Command):
    """Searches seeds for a violation."""

    _seeds: range
    _cleanup: ExitStack
    _pool: "Pool"
    _from_server: tuple[Result | None] | None
    _failing: "ScenarioDocument | None"
    _violation_ns: int

    def add_arguments(self, parser: ArgumentParser) -> None:
        """See --help."""
        super().add_arguments(parser)
        parser.add_argument(
            "--stop-at-first",
            action="store_true",
            help=("end with the first seed that has a violation; the rate is then that of the seeds that ran, and tends to be too high"),
        )
        add_workers(parser)
        add_output(parser, "save the scenario with the minimal fault schedule, for simulate and as a regression test")
        add_open(parser, "the minimal failing run")

    def handle(self, *args: object, **options: object) -> None:
        """Print the result, then save and open the failing run."""
        path = output_path(options)
        if options.get("stop_at_first") and options.get("server") is not None:
            raise CommandError("A server always runs all seeds, so --stop-at-first cannot be combined with --server.")
        with compile_at_once(), self.start(), self.forking(), ExitStack() as self._cleanup:
            super().handle(*args, **options)
        if self._failing is None:
            if path or options.get("open"):
                self.say(f"No seed failed, so there is no run to {'save' if path else 'open'}.")
            return
        if path:
            self._save(path, self._failing)
        if options.get("open"):
            show(self, self._stage, self._failing.system)

    def _save(self, path: Path, document: "ScenarioDocument") -> None:
        try:
            path.write_text(json.dumps(document.document(), indent=1, ensure_ascii=False) + "\n", encoding="utf-8")
        except OSError as error:
            raise CommandError(f"{path}: {error.strerror}.") from None
        self.say(f"Saved the failing scenario as {path}.")

    def _report_exception(self, error: BaseException, document: "ScenarioDocument", shrinking: bool = False) -> None:
        """Save the seed that raised `error`. On a terminal, an exception in custom code becomes a short CommandError."""
        from simulator.scenarios.hunts.seed_note import seed_of
        from simulator.scenarios.mistake import Mistake
        from simulator.terminal.custom_traceback import custom_traceback

        self.progress.close()  # the base command may write to standard error
        seed = seed_of(error)
        if seed is None or isinstance(error, Mistake):
            return
        path = None if shrinking else output_path(self.options)  # while shrinking, it is not the seed's own faults that raise it
        if path:
            self._save(path, document.model_copy(update={"seed": seed}))
        lines = custom_traceback(error)
        if not lines or self.options.get("traceback") or not self.stderr.isatty():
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

    def _search(self, document: "ScenarioDocument", seeds: range, model: str) -> Result:
        from simulator.python_api.errors import DistvizError
        from simulator.python_api.hunt_search import pool_for, search_with

        jobs, server, token = workers(self.options)
        self._seeds, self._from_server, update = seeds, None, self.progress.step("Searching", "seeds")
        try:
            if server is None:
                stop_at_first = bool(self.options.get("stop_at_first"))
                self._pool = self._cleanup.enter_context(pool_for(seeds, jobs, stop_at_first))
                tally = search_with(self._pool, document, seeds, model, update, stop_at_first)
                self._seeds = seeds[: Fields(tally).count("done")]
                return tally
            from simulator.python_api.remote import remote_hunt

            tally, shrinking, _url = remote_hunt(server, token, document, seeds[0], len(seeds), model, update)
            self._from_server = (shrinking,)
            return tally
        except DistvizError as error:
            raise CommandError(with_flag(str(error))) from None
        except BaseException as error:
            self._report_exception(error, document)
            raise

    def _shrink(self, document: "ScenarioDocument", tally: Result) -> Result | None:
        from simulator.python_api.hunt_search import shrink_with

        try:
            if self._from_server:
                return self._from_server[0]
            return shrink_with(self._pool, document, tally, self.progress.step("Shrinking", "attempts"))
        except Exception as error:
            self._report_exception(error, document, shrinking=True)
            raise
        finally:
            self._cleanup.close()
            self.progress.close()

    def _output(self, found: Result, document: "ScenarioDocument", as_json: bool) -> str:
        result = Fields(found)
        self._failing, self._violation_ns = _failing_run(document, result) if result.part("shrunk") else (None, 0)
        if as_json or not self.screen.is_terminal:
            return super()._output(found, document, as_json)
        from simulator.terminal.hunt_report import checked_nothing, write_hunt
        from simulator.terminal.page import Page
        from simulator.terminal.run_report import write_ending

        page = Page(self.screen)
        verdict = write_hunt(page, document, self._seeds, result, self._stops_at_first())
        write_ending(page, verdict, () if checked_nothing(result) else self._next())
        return page.render()

    def _stops_at_first(self) -> bool:
        return bool(self.options.get("stop_at_first"))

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
        from simulator.python_api.scenarios import Scenario
        from simulator.python_api.stage import stage_html
        from simulator.standalone.inputs.simulation_inputs import Inputs

        assert self._failing is not None
        return stage_html([Scenario(Inputs(self._failing))], at_ns=self._violation_ns)


def _failing_run(document: "ScenarioDocument", found: Fields) -> tuple["ScenarioDocument", int]:
    """The minimal scenario and the time of its violation. If the violation needs the nemesis itself, the whole failing seed."""
    from simulator.scenarios.hunts import minimization

    shrunk = found.part("shrunk")
    if shrunk.part("breach"):
        return minimization.scheduled(document, dict(shrunk.raw)), shrunk.count("breach.at_ns")
    return document.model_copy(update={"seed": shrunk.count("seed")}), found.rows("earliest")[0].count("at_ns")
