"""Compares serverless keep-alive policies on recorded invocations. Needs no service or database."""

import json
from argparse import ArgumentParser
from pathlib import Path
from typing import Any

from django.core.management.base import BaseCommand, CommandError

from simulator.runs import Mistake


class Command(BaseCommand):
    """Prints one line for each policy."""

    help = ("Replay a log of calls of functions, such as the Azure Functions trace, and tell for each policy of keeping idle environments "
            "how many calls started one, and how much memory the idle ones held.")
    requires_system_checks = []

    def add_arguments(self, parser: ArgumentParser) -> None:
        """See --help."""
        parser.add_argument("file", metavar="FILE", help="the log: CSV, JSON lines, access log; .gz")
        parser.add_argument("--mapping", metavar="JSON", help='how to read it, e.g. {"key": "function"}; guessed if absent')
        parser.add_argument("--start-ms", type=float, metavar="MS", help="how long an environment takes to start: 250")
        parser.add_argument("--json", action="store_true", help="print the figures as JSON")

    def handle(self, *args: Any, file: str, mapping: str | None = None, start_ms: float | None = None, **options: Any) -> None:
        """Print the results. Raises CommandError for invalid input."""
        from simulator.importers import logs  # not for --help: these load every system
        from simulator.importers.logs.keep_alive import compared
        from simulator.scenarios.checked import loaded

        try:
            with open(file, "rb") as opened:
                read = logs.read(opened, Path(file).name, loaded(mapping) if mapping else None)
            found = compared(read, start_ms)
        except Mistake as mistake:
            raise CommandError(mistake.sentence) from None
        except OSError as error:
            raise CommandError(f"{error.filename}: {error.strerror}.") from None
        self.stdout.write(json.dumps(found, indent=1) if options["json"] else "\n".join(map(_line, found)))


def _line(row: dict[str, Any]) -> str:
    share = 100 * row["cold"] / max(1, row["calls"])
    return (f"{row['title']}: {row['cold']:,} of {row['calls']:,} calls started an environment ({share:.1f} %), "
            f"{row['idle_gb_s']:,.0f} GB s idle")
