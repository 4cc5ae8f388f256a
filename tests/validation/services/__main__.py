"""Measures real services, and compares what-if answers from their traces with them."""

import argparse
import tempfile
from dataclasses import replace
from pathlib import Path

from tests.validation.rig.programs import RigError
from tests.validation.services import report, store
from tests.validation.services.cases import BASELINE, System
from tests.validation.services.prediction import FULL, QUICK, Effort
from tests.validation.services.rig import slots
from tests.validation.services.scoring import Result, evaluate
from tests.validation.services.systems import SYSTEMS

SMOKE_S = 10
COMMANDS = {
    "show": "print a system's tables from the stored runs",
    "measure": "measure the runs of a system that are not stored yet, then print its tables",
    "smoke": f"run a system for {SMOKE_S} s and keep nothing",
    "page": "rewrite this section of docs/validation.md from the stored runs",
}


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m tests.validation.services", description=__doc__)
    commands = parser.add_subparsers(dest="command", required=True)
    parsers = {name: commands.add_parser(name, help=text, description=text) for name, text in COMMANDS.items()}
    for name in ("show", "measure", "smoke"):
        parsers[name].add_argument("system", choices=SYSTEMS)
    parsers["measure"].add_argument("--first-result", action="store_true", help="keep the score as the first result of a held-out system")
    parsers["show"].add_argument("--quick", action="store_true", help="simulate less than for the page, with more noise")
    arguments = parser.parse_args()
    try:
        if arguments.command == "page":
            results = report.evaluate_all()
            report.write(results)
            print(report.score_table(results), f"Wrote {report.PAGE}.", sep="\n")
        elif arguments.command == "smoke":
            _smoke(SYSTEMS[arguments.system])
        elif arguments.command == "measure":
            _measure(SYSTEMS[arguments.system], arguments.first_result)
        else:
            _show(SYSTEMS[arguments.system], QUICK if arguments.quick else FULL)
    except (RigError, store.ObsoleteRunError) as error:
        raise SystemExit(str(error)) from None


def _smoke(system: System) -> None:
    with tempfile.TemporaryDirectory() as folder:
        slots.measure([slots.Job(system, replace(system.case(BASELINE), seconds=SMOKE_S), seed=1)], output=Path(folder))


def _measure(system: System, is_first: bool) -> None:
    if is_first and (not system.held_out or report.first_result_file(system).exists()):
        raise SystemExit("Only a held-out system has a first result, and only once.")
    jobs = slots.jobs_of((system, case) for case in system.cases)
    slots.measure([job for job in jobs if not store.run_file(system, job.case, job.seed).exists()])
    result = _show(system)
    if is_first:
        report.keep_first_result(result)


def _show(system: System, effort: Effort = FULL) -> Result:
    if not store.is_measured(system):
        raise SystemExit(f"{system.name} has not been measured completely.")
    result = evaluate(system, effort)
    print(report.system_section(result), report.score_table([result]), sep="\n\n")
    return result


if __name__ == "__main__":
    main()
