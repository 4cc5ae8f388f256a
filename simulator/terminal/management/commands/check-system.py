"""Runs the conformance checks on custom systems and strategies, without any service or database."""

import faulthandler
import json
import threading
from argparse import ArgumentParser
from collections.abc import Sequence
from pathlib import Path

from simulator.terminal.arguments import add_systems
from simulator.terminal.command import TerminalCommand

FAILED, UNUSABLE = 1, 2
FROZEN_S = 30
"""A loop inside a built-in function, such as sum(itertools.count()), cannot be interrupted. After this time the process exits."""


class Command(TerminalCommand):
    """Exits with 0 if no check fails, 1 if one does, and 2 if the input is unusable."""

    help = (
        "Check custom systems and strategies for nondeterminism, misuse of the node API, errors under faults and invariant violations. "
        "Exit code: 0 passed, 1 failed, 2 unusable input."
    )
    error_code = UNUSABLE

    def add_arguments(self, parser: ArgumentParser) -> None:
        """See --help."""
        parser.add_argument("keys", nargs="*", metavar="KEY", help="the systems or strategies to check (default: all in the folder)")
        add_systems(parser)
        parser.add_argument("--seeds", type=int, metavar="N", help="seeds for each hunt (default: up to 100, and 300 for a planted bug)")
        parser.add_argument("--strict", action="store_true", help="also exit with 1 if there is a warning")
        parser.add_argument("--json", action="store_true", help="print the full result as JSON")

    def run_from_argv(self, argv: list[str]) -> None:
        """If the interpreter freezes, print where and exit."""
        over = threading.Event()

        def postpone() -> None:
            while not over.wait(1):
                faulthandler.dump_traceback_later(FROZEN_S, exit=True, file=2)
            faulthandler.cancel_dump_traceback_later()

        faulthandler.dump_traceback_later(FROZEN_S, exit=True, file=2)
        thread = threading.Thread(target=postpone, daemon=True)
        thread.start()
        try:
            super().run_from_argv(argv)
        finally:
            over.set()
            thread.join()

    def handle(
        self, *args: object, keys: Sequence[str] = (), systems: Path | None = None, seeds: int | None = None, **options: object
    ) -> None:
        """Print the verdict and the findings."""
        from simulator.conformance.folder import check_folder  # not for --help
        from simulator.terminal import conformance_report

        with self.start() as progress:
            reports = check_folder(systems, keys, seeds, lambda key: progress.step(f"Checking {key}", "checks"))
        ok = all(not report.findings if options["strict"] else report.ok for report in reports)
        if options["json"]:
            document = {"ok": ok, "verdict": conformance_report.verdict(reports), "reports": [report.document() for report in reports]}
            self.stdout.write(json.dumps(document, indent=1))
        elif self.screen.is_terminal:
            self.stdout.write(conformance_report.conformance_page(self.screen, reports, self.flags("systems")).render(), ending="")
        else:
            self.stdout.write("\n".join(map(self.screen.safe, conformance_report.plain_lines(reports, self.flags("systems")))))
        self.exit_with(0 if ok else FAILED)
