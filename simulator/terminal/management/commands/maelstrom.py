"""`maelstrom`: tests the user's own program with Maelstrom's protocol, workloads and flags."""

from __future__ import annotations

import shlex
from argparse import ArgumentParser, RawDescriptionHelpFormatter
from contextlib import ExitStack, closing
from dataclasses import replace
from pathlib import Path

from simulator.inputs.program_flags import TEST_DEFAULTS, add_test, config_of
from simulator.programs.command import ProgramError
from simulator.scenarios.exercises.starter_kit import BUILD, LANGUAGES, PROGRAM, write_kit
from simulator.terminal import maelstrom_options as flags
from simulator.terminal.maelstrom_command import MaelstromCommand
from simulator.terminal.page import Page

NO_VERDICT = 2
EPILOG = """exit codes:
  0    the test is valid
  1    it is invalid, or the program broke the protocol
  2    there is no verdict, or the command line is invalid
  130  interrupted"""


class Command(MaelstromCommand):
    """Runs programs. No other command does."""

    help = "Test your own program, in any language, with Maelstrom's workloads."
    unknown_hint = " (put -- before arguments that are for the program)"
    error_code = NO_VERDICT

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
        add_test(test, TEST_DEFAULTS)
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
        add_test(hunt, flags.HUNT_DEFAULTS)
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

        self.live = page = LivePage(self)
        self.addition = HuntAddition()
        with ExitStack() as self._cleanup, closing(page):
            code = getattr(self, f"_{options['verb']}")()
            if options["verb"] in ("test", "again") and not options["json"]:
                self._write_closing_line(code)
            page.serve()
        self.exit_with(code)

    def _test(self) -> int:
        from simulator.programs.runner import Trial

        options = self.options
        count = options["test_count"]
        if not 1 <= count <= 10**6:
            raise ProgramError("--test-count must be from 1 to 1,000,000.")
        config = config_of(options, options["deterministic"] or flags.names_module(options))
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


def _add_common(parser: ArgumentParser) -> None:
    flags.add_program(parser)
    parser.add_argument("--open", action="store_true", help="watch the test in the browser, and inject faults by clicking")
    parser.add_argument("--json", action="store_true", help="print the results as one line of JSON")
    parser.add_argument("--store", default="store", metavar="DIR", help="the folder of results (default: %(default)s)")
    parser.add_argument("--no-store", action="store_true", help="write no files")
    parser.add_argument("--log-stderr", action="store_true", help="print the nodes' standard error")
    parser.add_argument("--log-net-send", action="store_true", help="print the messages that nodes send")
    parser.add_argument("--log-net-recv", action="store_true", help="print the messages that nodes receive")
