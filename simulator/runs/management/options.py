"""The option --systems of the commands that write a custom system or strategy."""

import sys
from argparse import ArgumentParser
from pathlib import Path

MANAGE = ".venv/bin/python manage.py"


def add_own_folder(parser: ArgumentParser) -> None:
    """Let a command that writes files take --systems DIR."""
    parser.add_argument(
        "--systems",
        metavar="DIR",
        type=lambda text: Path(text).resolve(),
        help="write into this folder of custom systems, creating it if needed",
    )


def command_hints(path: Path | None) -> tuple[str, str, str]:
    """For printed instructions: the program name, the --systems suffix, and the command that starts the server with that folder."""
    if path is None:
        return MANAGE, "", ""
    shown = path.relative_to(Path.cwd()) if path.is_relative_to(Path.cwd()) else path
    installed = Path(sys.argv[0]).name == "distviz"
    start = f"distviz run --systems {shown}" if installed else f"make run SYSTEMS={shown}"
    return "distviz" if installed else MANAGE, f" --systems {shown}", start
