"""What the terminal's commands share: screens, the progress bar, Ctrl-C, error messages and the commands that they suggest."""

import re
from collections.abc import Mapping
from contextlib import AbstractContextManager, nullcontext
from typing import NoReturn

from django.core.management.base import BaseCommand, CommandError, CommandParser, DjangoHelpFormatter

from simulator.scenarios.spelling import did_you_mean
from simulator.terminal.process import command_line, flags, quiet_exit
from simulator.terminal.progress import Progress
from simulator.terminal.screen import Screen, wants_no_color

EXIT_CODES = """exit codes:
  0    finished, whatever the result
  1    invalid input, or an error
  2    invalid command line
  130  interrupted"""
_ALL_KEYS = re.compile(r"(?P<sentence>(?P<name>.*) is neither a file nor the key of a built-in scenario\.) The keys are: (?P<keys>.*)\.")
_INVALID_CHOICE = re.compile(r"invalid choice: '?(?P<name>.*?)'? \(choose from (?P<choices>.*)\)")
_UNKNOWN_FLAG = re.compile(r"unrecognized arguments: .*?(?P<name>--[\w-]+)")


class TerminalCommand(BaseCommand):
    """The base of every command here. While it runs, `options` has its command line and `progress` its bar."""

    requires_system_checks = []
    epilog = ""
    """The end of --help, with its line breaks. A command that has one is new, and also takes options between its arguments."""
    options: Mapping[str, object]
    screen: Screen
    progress: Progress

    def create_parser(self, prog_name: str, subcommand: str, **keywords: object) -> CommandParser:
        """A parser that suggests the nearest option or choice."""
        parser = super().create_parser(prog_name, subcommand, **keywords)
        if self.epilog:
            parser.epilog, parser.formatter_class, parser.parse_args = self.epilog, _HelpFormatter, parser.parse_intermixed_args
        fail = parser.error

        def error(message: str) -> NoReturn:
            if found := _INVALID_CHOICE.search(message):
                hint = did_you_mean(found["name"], re.findall(r"[\w-]+", found["choices"]))
            else:
                found = _UNKNOWN_FLAG.search(message)
                hint = did_you_mean(found["name"], re.findall(r"--[\w-]+", parser.format_usage())) if found else ""
            raise fail(f"{message}. {hint}" if hint else message)

        parser.error = error
        return parser

    def run_from_argv(self, argv: list[str]) -> None:
        """End without a traceback on Ctrl-C, and when the reader of a pipe has gone."""
        with quiet_exit():
            super().run_from_argv(argv)

    def execute(self, *args: object, **options: object) -> object:
        """Run the command. On a terminal, an error is shortened and made safe to show."""
        self.options = options | {"no_color": options.get("no_color") or (wants_no_color() and not options.get("force_color"))}
        try:
            with self._watching():
                return super().execute(*args, **self.options)
        except CommandError as error:
            error.args = (_with_fix(str(error)),)
            screen = Screen.of(self.stderr)
            if screen.is_terminal:
                error.args = ("\n".join(map(screen.safe, self._shortened(str(error)).split("\n"))),)
            raise

    def start(self) -> Progress:
        """Look at the streams, which `execute` has set by now. Returns the progress bar to enter."""
        no_color = bool(self.options["no_color"])
        self.screen, self.progress = Screen.of(self.stdout, no_color), Progress(self.stderr, no_color)
        return self.progress

    def forking(self) -> AbstractContextManager[None]:
        """A block, after `start`, in which pools fork their workers, unless the command was called inside another program."""
        from simulator.python_api.forked_workers import allow_forking

        return allow_forking(self.progress.paused) if self._called_from_command_line else nullcontext()

    def say(self, line: str) -> None:
        """Write a line that is no error to standard error."""
        if hasattr(self, "progress"):  # an error can come before `start`
            self.progress.close()
        self.stderr.write(Screen.of(self.stderr).safe(line), style_func=str)

    def flags(self, *names: str) -> list[str]:
        """The words that repeat those of the options `names` that were given."""
        return flags(self.options, *names)

    def _watching(self) -> AbstractContextManager[None]:
        """A block in which a stall in custom code is reported. It takes over a signal, so not inside another program."""
        if not (self.options.get("systems") and self._called_from_command_line):
            return nullcontext()
        from simulator.standalone.custom_systems.stalls import watching

        return watching()

    def _shortened(self, message: str) -> str:
        found = _ALL_KEYS.match(message)
        if not found:
            return message
        hint = did_you_mean(found["name"], found["keys"].split(", "), partial=True)
        return "\n".join(filter(None, [found["sentence"], hint, f"To see all keys: {command_line(['list', *self.flags('systems')])}"]))


class _HelpFormatter(DjangoHelpFormatter):
    def _fill_text(self, text: str, width: int, indent: str) -> str:
        return text if "\n" in text else super()._fill_text(text, width, indent)


def _with_fix(message: str) -> str:
    """Add the command line's remedy to the errors of a scenario, which REST and Python share."""
    if " is neither built in nor loaded: " in message and "--systems" not in message:
        return f"{message} If it is a custom system, load its folder with --systems DIR."
    return message.replace("for example with warm_up_s=", "for example with --set warm_up_s=")
