"""Validates default patches on real proxies, one step at a time. An interrupted measurement goes on when it is started again."""

import argparse
import os
import signal
from collections.abc import Sequence
from pathlib import Path

from tests.validation.patches import steps, store
from tests.validation.patches.cases import CASES
from tests.validation.patches.setups import Setup, list_names, read_setup
from tests.validation.rig.programs import RigError
from tests.validation.selection import selected

RUNS_PER_CORE = 32
"""A run mostly waits: it needs about 2 % of a core."""
MAX_PARALLEL = 100


def main() -> None:
    arguments = _parse_arguments()
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # so that the workers are told to stop their proxies
    try:
        setups = [read_setup(name) for name in selected(list_names(), arguments.setups)]
        cases = selected(CASES, [arguments.cases])
        commands = {
            "record": lambda: steps.record(setups, arguments.parallel),
            "predict": lambda: steps.predict(setups),
            "measure": lambda: _measure(setups, cases, arguments.patch, arguments.parallel),
            "show": lambda: _show(setups),
            "publish": _publish,
        }
        commands[arguments.step]()
    except RigError as error:
        raise SystemExit(str(error)) from None


def _parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m tests.validation.patches", description=__doc__)
    parser.add_argument("step", choices=("record", "predict", "measure", "show", "publish"))
    parser.add_argument("setups", nargs="*", metavar="NAME", help="only these setups; * matches anything (default: all)")
    parser.add_argument("--cases", default="", metavar="A,B", help=f"measure only these of: {', '.join(CASES)}")
    parser.add_argument("--patch", type=Path, metavar="FILE", help="measure this patch of one setup, and keep its runs in FILE.json")
    parser.add_argument(
        "--parallel",
        type=int,
        default=min(RUNS_PER_CORE * (os.cpu_count() or 1), MAX_PARALLEL),
        choices=range(1, MAX_PARALLEL + 1),
        metavar="N",
        help="runs at the same time (default: %(default)s)",
    )
    arguments = parser.parse_args()
    if arguments.step == "record" and not arguments.setups:
        parser.error("record replaces logs, so name the setups.")
    return arguments


def _measure(setups: Sequence[Setup], cases: Sequence[str], patch: Path | None, parallel: int) -> None:
    if not patch:
        steps.measure(setups, cases, parallel)
        _show(setups)
    elif len(setups) == 1:
        _print_details(setups[0], steps.measure_patch(setups[0], patch, cases, parallel))
    else:
        raise RigError("--patch needs the name of one setup.")


def _show(setups: Sequence[Setup]) -> None:
    for setup in setups:
        before, after = (store.load_current(store.locate(setup, series), setup) or store.Series("") for series in store.Result._fields)
        _print_details(setup, store.Result(before, after))


def _print_details(setup: Setup, result: store.Result) -> None:
    from tests.validation.patches import report  # it loads the simulator, which the measuring processes do not need

    print(report.format_details(setup.name, result))


def _publish() -> None:
    from tests.validation.patches import report

    report.publish()


if __name__ == "__main__":
    main()
