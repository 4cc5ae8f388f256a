"""Starts a job process that is not a fork. The arguments are the two descriptors of `child.serve`, and a niceness."""

import gc
import os
import sys
from importlib import import_module
from typing import NoReturn

import django

PRELOADED = (
    "challenges.guarded",
    "experiments.creation",
    "experiments.presentation",
    "histories.verdicts",
    "hunts.creation",
    "recordings.uploads",
    "runs.bundle",
    "runs.exports",
)


def main() -> NoReturn:
    """Load what most jobs need, so that it does not count as growth, and serve. A job imports its system itself."""
    channel, lifeline, niceness = map(int, sys.argv[1:])
    os.nice(niceness)
    gc.disable()  # nothing that is imported here is garbage
    django.setup()
    for name in PRELOADED:
        import_module(f"simulator.runs.{name}")
    from simulator.runs.jobs import child
    from simulator.scenarios.play import GARBAGE_AFTER

    gc.set_threshold(GARBAGE_AFTER)
    gc.freeze()
    gc.enable()
    child.serve(channel, lifeline)


if __name__ == "__main__":
    main()
