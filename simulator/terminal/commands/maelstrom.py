"""`maelstrom`: tests the user's own program with Maelstrom's protocol, workloads and flags."""

from __future__ import annotations

import json
import shlex
from argparse import ArgumentParser, RawDescriptionHelpFormatter
from collections.abc import Iterable, Iterator, Mapping
from contextlib import ExitStack, closing, contextmanager
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING

from simulator.engine.action import Action, ActionRefused
from simulator.engine.clock import S
from simulator.programs.command import Command as Program
from simulator.programs.command import ProgramError
from simulator.programs.host import Logging
from simulator.python_api.errors import DistvizError
from simulator.scenarios.exercises.starter_kit import BUILD, LANGUAGES, PROGRAM, write_kit
from simulator.scenarios.mistake import Mistake
from simulator.terminal import maelstrom_options as flags
from simulator.terminal.command import CommandError, TerminalCommand
from simulator.terminal.maelstrom_files import describe_left_out, suggest_file_cause
from simulator.terminal.page import Page
from simulator.terminal.process import command_line
from simulator.terminal.progress import Progress

if TYPE_CHECKING:  # these load the systems, which --help does not need, so the methods import them
    from simulator.inputs.recorded_run import RecordedRun
    from simulator.programs.replay import Replayed
    from simulator.programs.runner import Trial

NO_VERDICT = 2
EPILOG = """exit codes:
  0    the test is valid
  1    it is invalid, or the program broke the protocol
  2    there is no verdict, or the command line is invalid
  130  interrupted"""


class Command(TerminalCommand):
    """Runs programs. No other command does."""

    help = "Test your own program, in any language, with Maelstrom's workloads."
    unknown_hint = " (put -- before arguments that are for the program)"
    options: flags.Options

    def add_arguments(self, parser: ArgumentParser) -> None:
        """See --help."""
        parser.add_argument("--edn", action="store_true", help="also print results.edn after a test's report, as Maelstrom does")
        verbs = parser.add_subparsers(dest="verb", required=True, metavar="COMMAND")

        def verb(name: str, purpose: str, epilog: str = EPILOG) -> ArgumentParser:
            return verbs.add_parser(
                name,
                help=purpose,
                description=f"{purpose[0].upper()}{purpose[1:]}.",
                epilog=epilog,
                formatter_class=RawDescriptionHelpFormatter,
            )

        test = verb("test", "run a program under a workload, and check it")
        _add_common(test)
        test.add_argument("--deterministic", action="store_true", help="run in virtual time; the program must use the protocol extension")
        test.add_argument("--seed", type=int, help="for requests, latencies and faults (default: random)")
        test.add_argument("--test-count", type=int, default=1, metavar="N", help="repeat with the next seeds until a test is not valid")
        flags.add_test(test, flags.TEST_DEFAULTS)
        hunt = verb("hunt", "search seeds for a failing test of a deterministic program, and shrink it")
        _add_common(hunt)
        hunt.add_argument("--seeds", type=int, default=200, metavar="N", help="(default: %(default)s)")
        hunt.add_argument("--first-seed", type=int, default=1, metavar="N", help="(default: %(default)s)")
        hunt.add_argument("--all-seeds", action="store_true", help="go on after the first failing seed, to estimate the failure rate")
        hunt.add_argument("--jobs", type=int, metavar="N", help="number of tests at a time (default: one per core)")
        hunt.add_argument(
            "--strategy",
            choices=("guided", "uniform"),
            default="guided",
            help="guided aims faults, and varies the load and latency that you have not set; uniform does neither (default: %(default)s)",
        )
        flags.add_test(hunt, flags.HUNT_DEFAULTS)
        again = verb("again", "run a program with the options, seed and faults of a saved test")
        _add_common(again)
        again.add_argument("--run", metavar="PATH", help="the test's folder or run.json (default: the latest)")
        serve = verb("serve", "list the saved tests on a local port, or show one in the browser", "")
        serve.add_argument("run", nargs="?", metavar="PATH", help="a test's folder or run.json: open it as a file, and exit")
        serve.add_argument("-p", "--port", type=int, metavar="N", help="0 takes any free port (default: 8080)")
        serve.add_argument("-b", "--host", metavar="HOST", help="only 127.0.0.1 or localhost")
        serve.add_argument("--store", default="store", metavar="DIR", help="the folder of results (default: %(default)s)")
        new = verb("new", "write a starter node, an adapter and examples into a folder", "")
        new.add_argument("folder", metavar="DIR")
        new.add_argument("--language", choices=LANGUAGES, default="python", help="(default: %(default)s)")

    def handle(self, *args: object, **options: object) -> None:
        """Run the subcommand, and exit with its verdict."""
        from simulator.terminal.maelstrom_live import LivePage
        from simulator.terminal.maelstrom_report import HuntAddition

        self.live, self.addition = LivePage(self), HuntAddition()
        try:
            with ExitStack() as self._cleanup, closing(self.live):
                code = getattr(self, f"_{options['verb']}")()
                if options["verb"] in ("test", "again") and not options["json"]:
                    self._write_closing_line(code)
                self.live.serve()
        except (ProgramError, DistvizError, Mistake) as error:
            raise CommandError(str(error), returncode=NO_VERDICT) from None
        except BrokenPipeError:
            raise
        except OSError as error:
            raise CommandError(f"{error.filename}: {error.strerror}." if error.filename else str(error), returncode=NO_VERDICT) from None
        if code:
            self.stdout.flush()
            raise SystemExit(code)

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

    def _test(self) -> int:
        from simulator.programs.runner import Trial

        options = self.options
        count = options["test_count"]
        if not 1 <= count <= 10**6:
            raise ProgramError("--test-count must be from 1 to 1,000,000.")
        config = flags.config_of(options, options["deterministic"] or flags.names_module(options))
        trial = Trial(self.program(), config, flags.seed_of(options))
        for warning in flags.mistyped_flags(options):
            self.say(warning)
        codes = (self.run_and_report(replace(trial, seed=trial.seed + number)) for number in range(count))
        return next(filter(None, codes), 0)

    def _hunt(self) -> int:
        from simulator.terminal.maelstrom_hunt import run_hunt

        return run_hunt(self)

    def _again(self) -> int:
        from simulator.programs import store
        from simulator.terminal.maelstrom_again import repeated

        trial, difference = repeated(store.load(self._saved_run()), self.program())
        if difference:
            self.say(difference)
        return self.run_and_report(trial)

    def _serve(self) -> int:
        from simulator.terminal.maelstrom_serve import run_serve

        run_serve(self)
        return 0

    def _new(self) -> int:
        folder, language = Path(self.options["folder"]), self.options["language"]
        files = write_kit(folder, language)
        with self.start():
            page = Page(self.screen)
        page.prose(f"Wrote {len(files)} files into {folder}. Its README.md says what to try.")
        page.section("Next")
        build, program = BUILD.get(language), f"--bin {PROGRAM[language].format('starter')}"
        if language == "go":
            build, program = None, "--go starter"
        page.command("Go there:", " && ".join(filter(None, [shlex.join(["cd", str(folder)]), build])))
        page.command("Test the starter node:", f"distviz maelstrom test -w echo {program} --node-count 1 --time-limit 5")
        self.stdout.write(page.render(), ending="")
        return 0

    def _write_closing_line(self, code: int) -> None:
        """Once for all tests of --test-count, so that a search for the line of success agrees with the exit code."""
        from simulator.programs.jepsen_files.results import CLOSING_LINES
        from simulator.terminal.maelstrom_report import EXIT_CODES, VALID

        sentence, emoticon = next(line for verdict, line in CLOSING_LINES.items() if EXIT_CODES[VALID[verdict]] == code)
        self.stdout.write(f"\n{sentence} {emoticon}" if self.screen.can_show(emoticon) else f"\n{sentence}")

    def _saved_run(self) -> Path:
        from simulator.programs import store

        return Path(self.options["run"] or Path(self.options["store"]) / store.LATEST)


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


def _add_common(parser: ArgumentParser) -> None:
    flags.add_program(parser)
    parser.add_argument("--open", action="store_true", help="watch the test in the browser, and inject faults by clicking")
    parser.add_argument("--json", action="store_true", help="print the results as one line of JSON")
    parser.add_argument("--store", default="store", metavar="DIR", help="the folder of results (default: %(default)s)")
    parser.add_argument("--no-store", action="store_true", help="write no files")
    parser.add_argument("--log-stderr", action="store_true", help="print the nodes' standard error")
    parser.add_argument("--log-net-send", action="store_true", help="print the messages that nodes send")
    parser.add_argument("--log-net-recv", action="store_true", help="print the messages that nodes receive")
