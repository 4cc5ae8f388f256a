"""The option --systems, which several commands have: a folder of one's own systems and strategies."""

import sys
from argparse import ArgumentParser
from importlib import import_module
from pathlib import Path

from django.core.management.base import CommandError, OutputWrapper

MANAGE = ".venv/bin/python manage.py"


def add_systems(parser: ArgumentParser) -> None:
    """Let the command take --systems DIR."""
    parser.add_argument("--systems", metavar="DIR", type=Path, help="a folder of systems and strategies of your own")


def add_own_folder(parser: ArgumentParser) -> None:
    """Let a command that writes files take --systems DIR."""
    parser.add_argument("--systems", metavar="DIR", type=lambda text: Path(text).resolve(),
                        help="write into a folder of your own, which is made if it is missing")


def how(path: Path | None) -> tuple[str, str, str]:
    """How commands are given here, what is added to them for a folder of one's own, and how everything is started with it."""
    if path is None:
        return MANAGE, "", ""
    shown = path.relative_to(Path.cwd()) if path.is_relative_to(Path.cwd()) else path
    installed = Path(sys.argv[0]).name == "distviz"
    start = f"distviz run --systems {shown}" if installed else f"make run SYSTEMS={shown}"
    return "distviz" if installed else MANAGE, f" --systems {shown}", start


def use_systems(path: Path | None, complaints: OutputWrapper) -> None:
    """Offer what the folder holds, and say what is wrong with its files: others of them can be used all the same."""
    if path is None:
        return
    if not path.is_dir():
        raise CommandError(f"there is no folder {path}")
    import_module("simulator.systems")  # first, so that the folder cannot take the name of a built-in one
    from simulator.runs.custom_systems import folder

    folder.refresh(path)
    for slip in folder.slips():
        complaints.write(slip.sentence())
