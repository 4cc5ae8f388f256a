"""Validates `distviz stress --base` on real proxies, one step at a time. An interrupted measurement goes on when it is started again."""

import argparse
import signal

from tests.validation.edits.cases import EDITS
from tests.validation.edits.measure import measure
from tests.validation.edits.predict import predict_round
from tests.validation.rig.programs import RigError

PARALLEL = 18
"""Together, they need about two thirds of a core."""


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m tests.validation.edits", description=__doc__)
    parser.add_argument("step", choices=("measure", "predict", "show", "publish"))
    parser.add_argument("--parallel", type=int, default=PARALLEL, metavar="N", help="runs at the same time (default: %(default)s)")
    arguments = parser.parse_args()
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # so that the workers are told to stop their proxies
    steps = {
        "measure": lambda: measure(list(EDITS.values()), arguments.parallel),
        "predict": predict_round,
        "show": _show,
        "publish": _publish,
    }
    try:
        steps[arguments.step]()
    except RigError as error:
        raise SystemExit(str(error)) from None


def _show() -> None:
    from tests.validation.edits import report  # it loads the simulator, which the measuring processes do not need

    print(*map(report.format_details, EDITS.values()), sep="\n")


def _publish() -> None:
    from tests.validation.edits import report

    report.publish()


if __name__ == "__main__":
    main()
