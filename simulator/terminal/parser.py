"""The parser of every command. It suggests the nearest option or choice, and accepts the standard options of Django's commands."""

import re
import sys
from argparse import ArgumentParser, HelpFormatter
from collections.abc import Callable
from typing import NoReturn

from simulator.scenarios.spelling import did_you_mean

_INVALID_CHOICE = re.compile(r"invalid choice: '?(?P<name>.*?)'? \(choose from (?P<choices>.*)\)")
_UNKNOWN_FLAG = re.compile(r"unrecognized arguments: .*?(?P<name>--[\w-]+)")


def parser_class(error_class: Callable[[str], Exception] | None, unknown_hint: str) -> type[ArgumentParser]:
    """A class, because subparsers are made from that of their parent.

    With `error_class`, an invalid command line raises that instead of ending the process. `unknown_hint` follows an unknown argument.
    """

    class Parser(ArgumentParser):
        def error(self, message: str) -> NoReturn:
            if message.startswith("unrecognized arguments"):
                message += unknown_hint
            if hint := _suggestion(self, message):
                message = f"{message}. {hint}"
            if error_class:
                raise error_class(f"Error: {message}")
            super().error(message)

    return Parser


class EpilogFormatter(HelpFormatter):
    """Keeps the line breaks of a text that has some."""

    def _fill_text(self, text: str, width: int, indent: str) -> str:
        return text if "\n" in text else super()._fill_text(text, width, indent)


def add_standard_options(parser: ArgumentParser) -> None:
    """The options that every command shares with Django's. --version, --settings and --pythonpath take effect before it is loaded."""
    parser.add_argument("--version", action="version", version="", help="Show program's version number and exit.")
    parser.add_argument(
        "--settings",
        help=(
            'The Python path to a settings module, e.g. "myproject.settings.main". '
            "If this isn't provided, the DJANGO_SETTINGS_MODULE environment variable will be used."
        ),
    )
    parser.add_argument("--pythonpath", help='A directory to add to the Python path, e.g. "/path/to/myproject".')
    parser.add_argument("--traceback", action="store_true", help="Display a full stack trace on CommandError exceptions.")
    parser.add_argument("--no-color", action="store_true", help="Don't colorize the command output.")
    parser.add_argument("--force-color", action="store_true", help="Force colorization of the command output.")
    if sys.version_info >= (3, 14) and "--no-color" in sys.argv:
        parser.color = False


def _suggestion(parser: ArgumentParser, message: str) -> str:
    if found := _INVALID_CHOICE.search(message):
        return did_you_mean(found["name"], re.findall(r"[\w-]+", found["choices"]))
    found = _UNKNOWN_FLAG.search(message)
    flags = re.findall(r"--[\w-]+", parser.format_usage())
    if found and found["name"] == "--workers" and "--threads" in flags:  # not an alias: a server's workers and threads multiply
        return "Use --threads N, where N is an instance's workers times the threads of each."
    return did_you_mean(found["name"], flags) if found else ""
