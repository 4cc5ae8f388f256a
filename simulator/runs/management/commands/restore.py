"""Restores the database from a backup."""

from argparse import ArgumentParser
from pathlib import Path
from typing import Any

from django.core.management import call_command
from django.core.management.base import BaseCommand, CommandError

from simulator.runs.management.backups import restore


class Command(BaseCommand):
    """Asks for confirmation, because the current content is lost."""

    help = "Put a backup in the place of the database, and bring it up to date. Stop all other processes first."

    def add_arguments(self, parser: ArgumentParser) -> None:
        """See --help."""
        parser.add_argument("file", type=Path, help="what `backup` wrote")
        parser.add_argument("--yes", action="store_true", help="do not ask")

    def handle(self, *args: Any, file: Path, yes: bool, **options: Any) -> None:
        """Replace everything; a backup of an earlier release is migrated."""
        if not yes and not _confirmed():
            raise CommandError("Nothing was changed.")
        restore(file)
        call_command("prepare", stdout=self.stdout)


def _confirmed() -> bool:
    try:
        answer = input("Everything that the database holds now will be lost. Go on? [y/N] ")
    except (EOFError, OSError, RuntimeError):  # standard input is at its end, unreadable or closed
        raise CommandError("Nothing was changed: there is no terminal to confirm on. Add --yes to restore without being asked.") from None
    return answer.strip().lower() in ("y", "yes")
