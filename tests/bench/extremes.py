"""Scenarios with many options at their bounds, each at the longest admitted duration, run until they finish or hit a default limit."""

import os

from tests import extremes
from tests.bench._served import report


def main() -> None:
    """SEEDS=0,1,2 chooses the scenarios: one for each seed and system."""
    seeds = [int(seed) for seed in os.environ.get("SEEDS", "1").split(",")]
    report((f"seed {seed}", extremes.shortened(extremes.drawn(system, seed))) for seed in seeds for system in extremes.SYSTEMS)
