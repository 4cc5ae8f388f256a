"""The shared option --systems: a folder of custom systems and strategies."""

import sys
from argparse import ArgumentParser
from importlib import import_module
from pathlib import Path

from django.core.management.base import CommandError, OutputWrapper

MANAGE = ".venv/bin/python manage.py"


def add_systems(parser: ArgumentParser) -> None:
    """Let the command take --systems DIR."""
    parser.add_argument("--systems", metavar="DIR", type=Path, help="folder of custom systems and strategies")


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


def use_systems(path: Path | None, stderr: OutputWrapper) -> None:
    """Load the folder and print its errors. Files without errors remain usable."""
    if path is None:
        return
    if not path.is_dir():
        raise CommandError(
            f"{path} is a file: pass its folder, with --systems {path.parent}" if path.exists() else f"the folder {path} does not exist"
        )
    import_module("simulator.systems")  # first, so that the folder cannot take the name of a built-in one
    from simulator.standalone.custom_systems import folder

    folder.refresh(path)
    for error in folder.load_errors():
        stderr.write(error.sentence())
