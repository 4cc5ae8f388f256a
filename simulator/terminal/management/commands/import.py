"""Turns traces, a Compose file or Kubernetes manifests into a scenario file, without any service or database."""

import json
from argparse import ArgumentParser
from collections.abc import Sequence
from pathlib import Path

from simulator.scenarios.kernels import compile_on_demand
from simulator.terminal.command import CommandError, TerminalCommand
from simulator.terminal.import_options import add_import_options, import_files
from simulator.terminal.screen import Screen


class Command(TerminalCommand):
    """The command-line counterpart of POST /api/recordings/architecture/."""

    help = "Create a scenario from traces, a Compose file or Kubernetes manifests. Needs no running server."

    def add_arguments(self, parser: ArgumentParser) -> None:
        """See --help."""
        parser.add_argument(
            "files",
            nargs="+",
            metavar="FILE",
            help=(
                "traces (Jaeger or Zipkin JSON; OTLP as JSON or protobuf; the output of an OpenTelemetry console exporter), "
                "a Compose file, or Kubernetes manifests; an archive, a folder or several files; - for standard input"
            ),
        )
        parser.add_argument("-o", "--output", metavar="FILE", help="write the scenario to this file (default: standard output)")
        parser.add_argument("--force", action="store_true", help="replace the output file if it exists")
        add_import_options(parser)

    def handle(self, *args: object, files: Sequence[str] = (), **options: object) -> None:
        """Write the scenario and print the report, to standard error if the scenario goes to standard output."""
        from simulator.terminal.import_report import report  # not for --help: it loads every system

        output = None if options["output"] in (None, "-") else Path(str(options["output"]))
        if output and output.exists() and not options["force"]:
            raise CommandError(f"{output} already exists. Add --force to replace it.")
        with compile_on_demand():  # traces are calibrated by simulating
            document = import_files(list(files), options)
        text = json.dumps(document, indent=1, ensure_ascii=output is None)  # a terminal or a pipe may not be UTF-8
        if output:
            with output.open("w" if options["force"] else "x", encoding="utf-8") as file:
                file.write(f"{text}\n")
            self.stdout.write(report(document, output, Screen.of(self.stdout.stream, bool(options.get("no_color")))))
        else:
            self.stdout.write(text)
            print(report(document, None), file=self.stderr.stream)
