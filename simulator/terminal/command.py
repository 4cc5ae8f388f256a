"""What the terminal's commands share: screens, the progress bar, Ctrl-C, error messages and the commands that they suggest."""

import os
import re
import sys
from argparse import ArgumentParser
from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager, nullcontext
from dataclasses import replace
from typing import TYPE_CHECKING, TextIO

from simulator.inputs.errors import InputError
from simulator.scenarios.mistake import TooMuchWork
from simulator.scenarios.spelling import did_you_mean
from simulator.terminal.errors import reported_errors, with_flag
from simulator.terminal.parser import EpilogFormatter, add_standard_options, parser_class
from simulator.terminal.process import command_line, flags, quiet_exit
from simulator.terminal.progress import Progress
from simulator.terminal.screen import Output, Screen, wants_no_color

if TYPE_CHECKING:
    from simulator.importers.proxies import ProxySetup

EXIT_CODES = """exit codes:
  0    finished, whatever the result
  1    invalid input, or an error
  2    invalid command line, or too much work
  130  interrupted"""
TOO_MUCH_WORK = 2
_ALL_KEYS = re.compile(r"(?P<sentence>(?P<name>.*) is neither a file nor the key of a built-in scenario\.) The keys are: (?P<keys>.*)\.")


class CommandError(InputError):
    """Ends a command with a message and the exit code `returncode`."""

    def __init__(self, message: str, returncode: int = 1) -> None:
        super().__init__(message)
        self.returncode = returncode


class TerminalCommand:
    """The base of every command here. While it runs, `options` has its command line and `progress` its bar.

    Its methods are those that Django calls on a management command, so that `help`, `--settings` and `call_command` work with it.
    """

    help = ""
    epilog = ""
    """The end of --help, with its line breaks. A command that has one is new, and also takes options between its arguments."""
    unknown_hint = ""
    """Follows the error about an unknown argument."""
    error_code = 1
    """The least exit code of invalid input. It is 2 where 1 is a verdict, so that CI can tell a broken file from a failed test."""
    reword = staticmethod(with_flag)
    base_stealth_options, stealth_options = ("stdout", "stderr"), ()
    """The keywords that `call_command` accepts besides the parser's options."""
    handle: Callable[..., None]
    """Does the work. It gets every option as a keyword."""
    options: Mapping[str, object]
    screen: Screen
    progress: Progress

    def __init__(self, stdout: TextIO | None = None, stderr: TextIO | None = None) -> None:
        self.stdout, self.stderr = Output(stdout or sys.stdout), Output(stderr or sys.stderr)
        self._called_from_command_line = False

    def add_arguments(self, parser: ArgumentParser) -> None:
        """Declare the command's own arguments."""
        raise NotImplementedError

    def create_parser(self, prog_name: str, subcommand: str) -> ArgumentParser:
        """The command's parser. Inside another program, it raises CommandError instead of exiting."""
        kind = parser_class(None if self._called_from_command_line else CommandError, self.unknown_hint)
        parser = kind(f"{os.path.basename(prog_name)} {subcommand}", None, self.help, self.epilog or None, formatter_class=EpilogFormatter)
        self.add_arguments(parser)
        add_standard_options(parser)
        if self.epilog:
            parser.parse_args = parser.parse_intermixed_args  # type: ignore[method-assign]
        return parser

    def print_help(self, prog_name: str, subcommand: str) -> None:
        """Answer `help COMMAND`."""
        self.create_parser(prog_name, subcommand).print_help()

    def run_from_argv(self, argv: list[str]) -> None:
        """Run as a process. It ends without a traceback on invalid input, on Ctrl-C, and when the reader of a pipe has gone."""
        self._called_from_command_line = True
        with quiet_exit():
            options = vars(self.create_parser(argv[0], argv[1]).parse_args(argv[2:]))
            try:
                self.execute(**options)
            except CommandError as error:
                if options["traceback"]:
                    raise
                self.stderr.write(f"CommandError: {error}")
                sys.exit(error.returncode)

    def execute(self, *args: object, stdout: TextIO | None = None, stderr: TextIO | None = None, **options: object) -> None:
        """Run the command. Invalid input raises CommandError, with a message that is shortened and made safe for a terminal."""
        if options.get("no_color") and options.get("force_color"):
            raise CommandError("The --no-color and --force-color options can't be used together.")
        no_color = options.get("no_color") or (wants_no_color() and not options.get("force_color"))
        self.options = options | {"no_color": no_color}
        self.stdout, errors = Output(stdout or self.stdout.stream), stderr or self.stderr.stream
        has_colours = not (no_color or stderr or os.environ.get("DJANGO_COLORS") == "nocolor")
        self.stderr = Output(errors, has_colours and errors.isatty() and self.stdout.stream.isatty())
        try:
            with self._watching(), reported_errors(self.say, self.reword):
                self.handle(*args, **self.options)
        except InputError as error:
            message, screen = self._name_command(_with_fix(str(error))), Screen.of(errors)
            if screen.is_terminal:
                message = "\n".join(map(screen.safe, self._shortened(message).split("\n")))
            returncode = max(self.error_code, _choose_code(error))
            raise CommandError(message, returncode=returncode).with_traceback(error.__traceback__) from None

    def start(self) -> Progress:
        """Look at the streams, which `execute` has set by now. Returns the progress bar to enter."""
        no_color = bool(self.options["no_color"])
        self.screen, self.progress = Screen.of(self.stdout.stream, no_color), Progress(self.stderr.stream, no_color)
        return self.progress

    def learn_typos(self, setup: "ProxySetup | None") -> None:
        """After `start`, let the report name the wrong words of a configuration. Its JSON and its files still hide them."""
        if setup:
            from simulator.importers.proxies.typo_search import list_typos, list_wordings  # a scenario needs no importer

            self.screen = replace(self.screen, wordings=list_wordings(setup, list_typos(setup)))

    def forking(self) -> AbstractContextManager[None]:
        """A block, after `start`, in which pools fork their workers, unless the command was called inside another program."""
        from simulator.python_api.pool import allow_forking

        return allow_forking(self.progress.paused) if self._called_from_command_line else nullcontext()

    def say(self, line: str) -> None:
        """Write a line that is no error to standard error."""
        if hasattr(self, "progress"):  # an error can come before `start`
            self.progress.close()
        print(Screen.of(self.stderr.stream).safe(line), file=self.stderr.stream)

    def exit_with(self, code: int) -> None:
        """End the process with a verdict's exit code, unless that is 0."""
        if code:
            self.stdout.flush()
            sys.exit(code)

    def flags(self, *names: str) -> list[str]:
        """The words that repeat those of the options `names` that were given."""
        return flags(self.options, *names)

    def _watching(self) -> AbstractContextManager[None]:
        """A block in which a stall in custom code is reported. It takes over a signal, so not inside another program."""
        if not (self.options.get("systems") and self._called_from_command_line):
            return nullcontext()
        from simulator.custom_systems.stalls import watching

        return watching()

    def _name_command(self, message: str) -> str:
        """The hint for a file in the wrong place names `simulate`. Other commands that take the same inputs put in their own name."""
        if not {"proxy_config", "recording"} <= self.options.keys():
            return message
        return re.sub(r"(?<=: distviz )simulate(?= )", type(self).__module__.rpartition(".")[2], message)

    def _shortened(self, message: str) -> str:
        found = _ALL_KEYS.match(message)
        if not found:
            return message
        hint = did_you_mean(found["name"], found["keys"].split(", "), partial=True)
        return "\n".join(filter(None, [found["sentence"], hint, f"To see all keys: {command_line(['list', *self.flags('systems')])}"]))


def _choose_code(error: InputError) -> int:
    """Too much work has a code of its own, whichever layers have reworded the error."""
    cause: BaseException | None = error
    while cause is not None:
        if isinstance(cause, TooMuchWork | MemoryError):
            return TOO_MUCH_WORK
        cause = cause.__context__
    return error.returncode if isinstance(error, CommandError) else 1


def _with_fix(message: str) -> str:
    """Add the command line's remedy to the errors of a scenario, which REST and Python share."""
    if " is neither built in nor loaded: " in message and "--systems" not in message:
        return f"{message} If it is a custom system, load its folder with --systems DIR."
    return message.replace("for example with warm_up_s=", "for example with --set warm_up_s=")
