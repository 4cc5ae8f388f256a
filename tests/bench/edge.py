"""A day of 10,000 devices at 20 sites: each sends a reading an hour with QoS 1 through its site to the region.

CPU-seconds from the Config to the summary, and to the last Segment where everything is told for a viewer. Beside it SimPy's documented
pattern, by which the limit is scaled to this machine.
"""

import gc
import multiprocessing
import resource
import time

from simulator.scenarios.document import parse
from simulator.scenarios.play import GARBAGE_AFTER, prepare, simulate
from tests.bench._peers import simpy_pattern

AT_MOST_S, SIMPY_PER_S = 30.0, 30_000
"""What is to be reached, on a processor on which SimPy's pattern does so many requests a second."""
REQUESTS = 50_000
DAY = {"format": "distviz-scenario/1", "system": "edge", "duration_s": 86_400,
       "config": {"devices": {"count": 10_000}, "sites": {"count": 20}, "readings": {"every_s": 3600, "qos": 1}}}


def main() -> None:
    """Print what the day costs, each way in a process of its own."""
    for name, play in (("simulate", simulate), ("for a viewer", _viewed)):
        process = multiprocessing.Process(target=_measure, args=(name, play))
        process.start()
        process.join()


def _measure(name: str, play) -> None:
    before_s = simpy_pattern(16, REQUESTS)[0]
    began = time.process_time()
    summary = play(parse(DAY))
    spent_s = time.process_time() - began
    simpy_per_s = 2 * REQUESTS / (before_s + simpy_pattern(16, REQUESTS)[0])
    scaled_s = spent_s * simpy_per_s / SIMPY_PER_S
    arrived = next(metric["value"] for metric in summary["metrics"] if metric["key"] == "arrived")
    print(f"{name:13} {spent_s:5.1f} CPU-s  {summary['events']:,} events  {arrived:,} readings at the region  "
          f"{resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024:,.0f} MB")
    print(f"  SimPy {simpy_per_s:,.0f} requests a CPU-second; events: {summary['events'] / spent_s / simpy_per_s:.1f} times as many; "
          f"scaled {scaled_s:.1f} s (at most {AT_MOST_S:.0f}: {'holds' if scaled_s < AT_MOST_S else 'MISSED'})")


def _viewed(document) -> dict:
    """As a worker does it, but for storing."""
    playing, often = prepare(document), gc.get_threshold()
    gc.set_threshold(GARBAGE_AFTER, *often[1:])
    for _segment in playing.segments():
        pass
    gc.set_threshold(*often)
    return playing.summary()
