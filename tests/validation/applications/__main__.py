"""Measures applications that others wrote, and compares the highest load that their traces predict with the real one."""

import argparse

from tests.validation.applications import report, store
from tests.validation.applications.definitions import APPLICATIONS
from tests.validation.applications.measure import measure
from tests.validation.rig.programs import RigError


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m tests.validation.applications", description=__doc__)
    commands = parser.add_subparsers(dest="command", required=True)
    commands.add_parser("measure", help="measure an application, in about 8 minutes").add_argument("name", choices=APPLICATIONS)
    commands.add_parser("page", help="rewrite this section of docs/validation.md from the stored runs")
    arguments = parser.parse_args()
    if arguments.command == "measure":
        try:
            measure(APPLICATIONS[arguments.name])
        except RigError as error:
            raise SystemExit(str(error)) from None
        return
    for name, application in APPLICATIONS.items():
        if application.held_out and store.runs_file(name).exists() and not report.first_result_file(name).exists():
            report.keep_first_result(application)
    report.write(report.evaluate_all())
    print(f"Wrote {report.PAGE}.")


if __name__ == "__main__":
    main()
