"""Runs a command, and prints how long it took here and would take on the reference machine.

python -m tests.tools.timed make test
"""

import subprocess
import sys
import time
from contextlib import suppress
from statistics import fmean

from tests.bench._meter import REFERENCE_PER_S, Yardstick


def main(command: list[str]) -> int:
    """The command's exit code. The machine's speed is sampled while it runs, because that depends on how busy the other cores are."""
    yardstick = Yardstick()
    speeds = []
    began_s = time.monotonic()
    with subprocess.Popen(command) as process:
        while process.returncode is None:
            speeds.append(yardstick.speed())
            with suppress(subprocess.TimeoutExpired):
                process.wait(Yardstick.EVERY_S)
    seconds, speed = time.monotonic() - began_s, fmean(speeds)
    print(f"{seconds:.0f} s at {speed * REFERENCE_PER_S:,.0f} SimPy requests per CPU-second; scaled, {seconds * speed:.0f} s.")
    return process.returncode


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]) if sys.argv[1:] else __doc__)
