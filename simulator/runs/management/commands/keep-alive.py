"""Compares serverless keep-alive policies on recorded invocations. Needs no service or database."""

import json
from argparse import ArgumentParser
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from django.core.management.base import BaseCommand, CommandError

from simulator.runs import Mistake


class Command(BaseCommand):
    """Prints one line for each policy."""

    help = (
        "Replay a log of function invocations, such as the Azure Functions trace. For each keep-alive policy, report the number "
        "of cold starts and the memory held by idle environments."
    )
    requires_system_checks = []

    def add_arguments(self, parser: ArgumentParser) -> None:
        """See --help."""
        parser.add_argument("file", metavar="FILE", help="the log: CSV, JSON Lines or access log, optionally gzipped")
        parser.add_argument("--mapping", metavar="JSON", help='the column mapping, e.g. {"key": "function"} (default: detected)')
        parser.add_argument("--start-ms", type=float, metavar="MS", help="cold start time (default: 250)")
        parser.add_argument("--json", action="store_true", help="print the results as JSON")

    def handle(self, *args: object, file: str, mapping: str | None = None, start_ms: float | None = None, **options: object) -> None:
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


def _line(row: Mapping[str, Any]) -> str:
    share = 100 * row["cold"] / max(1, row["calls"])
    return (
        f"{row['title']}: {row['cold']:,} of {row['calls']:,} invocations were cold starts ({share:.1f} %), "
        f"{row['idle_gb_s']:,.0f} GB-s of idle memory"
    )
