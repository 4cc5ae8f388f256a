"""The steps that `maelstrom`'s subcommands share: running a test, saving it and reporting it."""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping
from contextlib import ExitStack, contextmanager
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Protocol

from simulator.engine.action import Action, ActionRefused
from simulator.engine.clock import S
from simulator.programs.command import Command as Program
from simulator.programs.host import Logging
from simulator.python_api.errors import DistvizError
from simulator.terminal import maelstrom_options as flags
from simulator.terminal.command import TerminalCommand
from simulator.terminal.maelstrom_files import describe_left_out, suggest_file_cause
from simulator.terminal.page import Page
from simulator.terminal.process import command_line
from simulator.terminal.progress import Progress

if TYPE_CHECKING:  # these load the systems, which --help does not need, so the methods import them
    from simulator.inputs.recorded_run import RecordedRun
    from simulator.programs.replay import Replayed
    from simulator.programs.runner import Observer, Trial
    from simulator.terminal.maelstrom_report import HuntAddition


class LiveView(Protocol):
    """Shows tests while they run, for --open (maelstrom_live.py)."""

    def begin(self, trial: Trial) -> None:
        """Announce the next test."""

    def run(self, trial: Trial, observer: Observer) -> RecordedRun:
        """Run the announced test."""

    def finish(self, replayed: Replayed, folder: Path | None) -> None:
        """Show the finished test."""


class MaelstromCommand(TerminalCommand):
    """A command that tests the program that its options name."""

    options: flags.Options
    live: LiveView
    addition: HuntAddition
    _cleanup: ExitStack

    def program(self) -> Program:
        """The program that the options name. A first build takes a while, so it shows progress."""
        from simulator.programs.writable_paths import reserve_new_paths

        if not flags.names_module(self.options):
            program = flags.command_of(self.options)
            self._cleanup.enter_context(reserve_new_paths(program))
            if note := describe_left_out(program):
                self.say(note)
            return program
        with self.start() as progress:
            progress.step("Compiling")
            return flags.command_of(self.options)

    def run_and_report(self, trial: Trial) -> int:
        """Run one test, save and print its results, and return the exit code."""
        from simulator.programs.runner import run_test
        from simulator.terminal.maelstrom_report import EXIT_CODES, validity_of

        folder = self.new_folder(trial)
        if self.options["open"]:
            self.live.begin(trial)
        with self.prepare_test(trial, folder) as prepared:
            run = self.live.run if self.options["open"] else run_test
            recorded = run(prepared, _Bar(self.progress, prepared))
            replayed, results = self.check_and_save(recorded, folder)
        self.report(replayed, results, folder)
        if validity_of(replayed) is not True and (note := suggest_file_cause(trial.command, recorded.tails)):
            self.say(note)
        if self.options["open"]:
            self.live.finish(replayed, folder)
        self.save_page(replayed, folder)
        return EXIT_CODES[validity_of(replayed)]

    @contextmanager
    def prepare_test(self, trial: Trial, folder: Path | None) -> Iterator[Trial]:
        """A block with a progress bar in which to run `trial`. It yields the test that writes its logs and files into `folder`."""
        with self.keep_files(self.logging(folder), folder) as logging, self.start(), self.forking():
            yield replace(trial, logging=logging)

    def new_folder(self, trial: Trial) -> Path | None:
        """The folder for a test's results, unless none is wanted."""
        from simulator.programs import store

        return None if self.options["no_store"] else store.new_folder(Path(self.options["store"]), trial.config.workload)

    def logging(self, folder: Path | None) -> Logging:
        """What the --log options ask for."""
        from simulator.programs import store

        options = self.options
        return Logging(folder and folder / store.LOGS, self.say, options["log_stderr"], options["log_net_send"], options["log_net_recv"])

    @contextmanager
    def keep_files(self, logging: Logging, folder: Path | None) -> Iterator[Logging]:
        """`logging` for a test whose nodes' files are kept."""
        from simulator.programs.output_files import keep_outputs

        with keep_outputs(folder, self.options["arguments"], self.note) as files:
            yield replace(logging, files=files)

    def note(self, line: str) -> None:
        """`say`, after which the progress bar goes on."""
        with self.progress.paused():
            self.say(line)

    def check_and_save(self, recorded: RecordedRun, folder: Path | None) -> tuple[Replayed, dict[str, object]]:
        """The replay and its results, which are also written into `folder`."""
        from simulator.programs import store
        from simulator.programs.replay import replay
        from simulator.terminal.maelstrom_report import report_of, results_document

        self.progress.step("Checking")
        replayed = replay(recorded, with_trace=bool(folder or self.options["open"]))
        results = results_document(replayed, folder) | {
            **self.addition.fields,
            "report": self.addition.extend(report_of(replayed)).document(str),
        }
        if folder:
            store.save(folder, replayed, results)
        return replayed, results

    def save_page(self, replayed: Replayed, folder: Path | None) -> None:
        """Write the HTML file. That takes a few seconds, so it comes after the report."""
        from simulator.programs import store

        if folder is None:
            return
        self.stdout.flush()
        try:
            with self.start() as progress:
                progress.step(f"Writing {store.PAGE}")
                (folder / store.PAGE).write_text(replayed.html(), encoding="utf-8")
        except DistvizError as error:
            self.say(f"{store.PAGE} was not written: {error}")

    def report(self, replayed: Replayed, results: Mapping[str, object], folder: Path | None) -> None:
        """Print the results."""
        from simulator.programs.jepsen_files.results import results_edn
        from simulator.terminal.maelstrom_report import report_of, write_test_report
        from simulator.terminal.report_page import write_ending

        if self.options["json"]:
            self.stdout.write(json.dumps(results, ensure_ascii=not self.screen.can_show("…“")))
            return
        page, report = Page(self.screen), self.addition.extend(report_of(replayed))
        write_test_report(page, replayed, report)
        write_ending(page, report, self.next_steps(replayed, folder))
        self.stdout.write(page.render(), ending="")
        if self.options["edn"]:
            self.stdout.write("\n".join(["", *map(self.screen.safe, results_edn(replayed).split("\n"))]))

    def next_steps(self, replayed: Replayed, folder: Path | None) -> Iterator[tuple[str, str]]:
        """Commands to type next, each with its purpose."""
        from simulator.programs import store

        header = replayed.recorded.recording.header
        if folder is None or header.start_ns is None:
            return
        yield f"Watch the run; {folder / store.PAGE} is the same page as a file:", command_line(["maelstrom", "serve", str(folder)])
        arguments = self.options["arguments"]
        again = ["maelstrom", "again", "--run", str(folder), *flags.program_flag(self.options)]
        if (memory_mb := self.options["memory_limit"]) != flags.DEFAULT_MEMORY_MB:
            again += ["--memory-limit", f"{memory_mb:g}"]
        again += ["--empty-dir"] * bool(self.options.get("empty_dir"))
        again += ["--shared-dir"] * bool(self.options.get("shared_dir")) + (["--", *arguments] if arguments else [])
        exact = "Repeat it exactly, for example after a fix:"
        line = flags.with_build_settings(self.options, command_line(again))
        yield exact if header.repeatable else "Run again with the same faults; the timing will differ:", line


class _Bar:
    """An Observer that moves the progress bar."""

    def __init__(self, progress: Progress, trial: Trial) -> None:
        self._progress, self._config, self._phase = progress, trial.config, "setup"
        self._update = progress.step("Starting the nodes")

    def recorded(self, line: bytes) -> None:
        pass

    def injected(self, action: Action, refusal: ActionRefused | None) -> None:
        pass

    def progress(self, now_ns: int, start_ns: int | None, phase: str) -> Iterable[Action]:
        if phase != self._phase:
            titles = {"load": "Sending requests", "draining": "Waiting for replies", "recovery": "Waiting for recovery"}
            self._phase, self._update = phase, self._progress.step(titles.get(phase, "Finishing"))
        if self._update and start_ns is not None and phase in ("load", "recovery"):
            limit_ns = round(self._config.time_limit_s * S)
            done_ns, total_ns = (
                (now_ns - start_ns, limit_ns) if phase == "load" else (now_ns - start_ns - limit_ns, round(self._config.recovery_s * S))
            )
            self._update(max(0, done_ns), total_ns)
        return ()
