"""Writes the whole database into one file."""

from argparse import ArgumentParser
from pathlib import Path

from django.core.management.base import BaseCommand

from simulator.runs.management.backups import back_up


class Command(BaseCommand):
    """Online backup."""

    help = "Back up the database to one file. The services can keep running."

    def add_arguments(self, parser: ArgumentParser) -> None:
        """See --help."""
        parser.add_argument("file", type=Path, help="the output file, which must not exist")

    def handle(self, *args: object, file: Path, **options: object) -> None:
        """Write the backup and print its size."""
        back_up(file)
        self.stdout.write(f"{file}: {file.stat().st_size / 1e6:.1f} MB")
