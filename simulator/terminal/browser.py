"""Shows a result in the browser as one HTML file (--open), or saves that file."""

from argparse import ArgumentParser
from collections.abc import Callable
from pathlib import Path

from simulator.terminal.command import CommandError, TerminalCommand


def add_open(parser: ArgumentParser, what: str) -> None:
    """Let the command take --open."""
    parser.add_argument("--open", action="store_true", help=f"show {what} in the browser; needs no server")


def show(command: TerminalCommand, make_html: Callable[[], str], name: str) -> None:
    """Open the page that `make_html` returns, and write the file's path to standard error."""
    from simulator.python_api.errors import DistvizError
    from simulator.python_api.stage import open_in_browser

    try:
        path = open_in_browser(_prepared(command, make_html), name)
    except (DistvizError, OSError) as error:
        raise CommandError(f"--open: {error}") from None
    command.say(f"Opening {path} in the browser.")


def save(command: TerminalCommand, make_html: Callable[[], str], path: Path) -> None:
    """Write the page that `make_html` returns to the file of --output."""
    from simulator.python_api.errors import DistvizError

    try:
        size = path.write_bytes(_prepared(command, make_html).encode())
    except (DistvizError, OSError) as error:
        raise CommandError(f"--output: {error}") from None
    command.say(f"Saved {path} ({size / 1e6:.1f} MB).")


def _prepared(command: TerminalCommand, make_html: Callable[[], str]) -> str:
    command.stdout.flush()
    with command.start() as progress:
        progress.step("Preparing the page")
        return make_html()
