"""The option --open, which shows a result in the browser as one HTML file."""

from argparse import ArgumentParser
from collections.abc import Callable

from simulator.terminal.command import CommandError, TerminalCommand


def add_open(parser: ArgumentParser, what: str) -> None:
    """Let the command take --open."""
    parser.add_argument("--open", action="store_true", help=f"show {what} in the browser; needs no server")


def show(command: TerminalCommand, make_html: Callable[[], str], name: str) -> None:
    """Open the page that `make_html` returns, and write the file's path to standard error."""
    from simulator.python_api.errors import DistvizError
    from simulator.python_api.stage import open_in_browser

    command.stdout.flush()
    try:
        with command.start() as progress:
            progress.step("Preparing the page")
            html = make_html()
        path = open_in_browser(html, name)
    except (DistvizError, OSError) as error:
        raise CommandError(f"--open: {error}") from None
    command.say(f"Opening {path} in the browser.")
