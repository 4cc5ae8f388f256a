"""Validates fixes on real proxies, one step at a time. An interrupted step goes on when it is started again."""

import argparse
import os
import signal

from tests.validation.fix.cases import SETUPS
from tests.validation.fix.logs import record_logs
from tests.validation.rig.programs import RigError
from tests.validation.selection import selected

RUNS_PER_CORE = 24
"""A run mostly waits: it needs about 2.5 % of a core and 80 MB."""
MAX_PARALLEL = 100


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m tests.validation.fix", description=__doc__)
    parser.add_argument("step", choices=("log", "predict", "measure", "publish"), help="log: records the access logs that are missing")
    parser.add_argument("cases", nargs="*", metavar="CASE", help="only these; * matches anything (default: all)")
    parser.add_argument(
        "--parallel",
        type=int,
        default=min(RUNS_PER_CORE * (os.cpu_count() or 1), MAX_PARALLEL),
        choices=range(1, MAX_PARALLEL + 1),
        metavar="N",
        help="runs at the same time (default: %(default)s)",
    )
    arguments = parser.parse_args()
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # so that the workers are told to stop their proxies
    names = selected(SETUPS, arguments.cases)
    from tests.validation.fix import steps  # it loads the simulator, which the measuring processes do not need

    commands = {
        "log": lambda: record_logs([SETUPS[name] for name in names]),
        "predict": lambda: steps.predict(names),
        "measure": lambda: steps.measure(names, arguments.parallel),
        "publish": steps.publish,
    }
    try:
        commands[arguments.step]()
    except RigError as error:
        raise SystemExit(str(error)) from None


if __name__ == "__main__":
    main()
