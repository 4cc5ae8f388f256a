"""Restores the database from a backup."""

from argparse import ArgumentParser
from pathlib import Path

from django.core.management import call_command
from django.core.management.base import BaseCommand, CommandError

from simulator.runs.management.backups import restore


class Command(BaseCommand):
    """Asks for confirmation, because the current content is lost."""

    help = "Replace the database with a backup, and migrate it. Stop all other distviz processes first."

    def add_arguments(self, parser: ArgumentParser) -> None:
        """See --help."""
        parser.add_argument("file", type=Path, help="a file written by `backup`")
        parser.add_argument("--yes", action="store_true", help="do not ask for confirmation")

    def handle(self, *args: object, file: Path, yes: bool, **options: object) -> None:
        """Replace everything; a backup of an earlier release is migrated."""
        if not yes and not _confirmed():
            raise CommandError("Nothing was changed.")
        restore(file)
        call_command("prepare", stdout=self.stdout)


def _confirmed() -> bool:
    try:
        answer = input("All current data in the database will be lost. Continue? [y/N] ")
    except (EOFError, OSError, RuntimeError):  # standard input is at its end, unreadable or closed
        raise CommandError("Nothing was changed: there is no terminal to confirm on. Add --yes to skip the confirmation.") from None
    return answer.strip().lower() in ("y", "yes")
