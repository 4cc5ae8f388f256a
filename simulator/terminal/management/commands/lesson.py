"""Copies and checks lesson files, without any service or database."""

import os
import shlex
from argparse import ArgumentParser
from collections.abc import Sequence
from pathlib import Path

from simulator.terminal.arguments import add_systems, use_systems
from simulator.terminal.command import CommandError, TerminalCommand
from simulator.terminal.process import command_line

USAGE_ERROR = 2
EPILOG = """examples:
  distviz lesson copy load-balancing my-lessons
  distviz lesson check my-lessons
  distviz lesson check my-lessons/load-balancing.en.md --step playground --show "len(requests)"

exit codes:
  0    copied, or no error found
  1    an error in a lesson, or invalid input
  2    invalid command line
  130  interrupted"""


class Command(TerminalCommand):
    """Prints each error in a lesson as FILE:LINE: message."""

    help = "Copy a built-in lesson in both languages, or check lesson files against their runs."
    epilog = EPILOG

    def add_arguments(self, parser: ArgumentParser) -> None:
        """See --help."""
        parser.add_argument("action", choices=("copy", "check"), help="copy never overwrites; check exits with 1 if a lesson has an error")
        parser.add_argument("names", nargs="+", metavar="NAME", help="for copy, CHAPTER DIR; for check, files or folders")
        parser.add_argument("--step", metavar="KEY", help="check only this step")
        parser.add_argument("--show", action="append", metavar="EXPRESSION", help="instead, print this value for each run of --step")
        add_systems(parser)

    def handle(
        self,
        *args: object,
        action: str,
        names: Sequence[str],
        step: str | None = None,
        show: list[str] | None = None,
        systems: Path | None = None,
        **options: object,
    ) -> None:
        """Copy or check."""
        if action == "copy" and (len(names) != 2 or step or show):
            raise CommandError("copy takes a chapter and a folder, and no options: lesson copy CHAPTER DIR", USAGE_ERROR)
        if show and not step:
            raise CommandError("--show needs --step KEY.", USAGE_ERROR)
        paths = [Path(os.path.expanduser(name)) for name in names]
        with self.start():
            if action == "copy":
                self._copy(names[0], paths[1])
            else:
                use_systems(systems, self.stderr)
                self._check(paths, step, show or [])

    def _copy(self, chapter: str, folder: Path) -> None:
        from simulator.terminal.lesson_files import copy_lesson  # not for --help

        for path in copy_lesson(chapter, folder):
            self._print(f"Wrote {path}")
        self._print("Edit both files, or delete one: the other then serves both languages.")
        self._print(f"To check: {command_line(['lesson', 'check', str(folder)])}")
        self._print(f"To serve: distviz run --lessons {shlex.quote(str(folder))} (in a clone: make run LESSONS={shlex.quote(str(folder))})")

    def _check(self, paths: list[Path], step: str | None, expressions: list[str]) -> None:
        from simulator.scenarios.mistake import counted
        from simulator.terminal.lesson_check import LessonCheck
        from simulator.terminal.lesson_files import lesson_files

        errors = 0
        for line in LessonCheck(self.progress, step, expressions).lines(lesson_files(paths)):
            errors += not isinstance(line, str)
            self._print(str(line))
        if errors:
            raise CommandError(f"Found {counted(errors, 'error')}.")

    def _print(self, line: str) -> None:
        with self.progress.paused():
            self.stdout.write(self.screen.safe(line))
            self.stdout.flush()
