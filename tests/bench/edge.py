"""One simulated day of 10,000 devices at 20 sites: each sends an hourly reading with QoS 1 through its site to the region.

Measures CPU-seconds from the config to the summary, without and with segments for playback. SimPy's documented pattern is the
baseline that scales the result to the reference CPU.
"""

import gc
import multiprocessing
import resource
import time

from simulator.scenarios.document import parse
from simulator.scenarios.play import GARBAGE_AFTER, prepare, simulate
from tests.bench._peers import simpy_pattern

AT_MOST_S, SIMPY_PER_S = 30.0, 30_000
"""The target, and the SimPy baseline's requests per second on the reference CPU."""
REQUESTS = 50_000
DAY = {
    "format": "distviz-scenario/1",
    "system": "edge",
    "duration_s": 86_400,
    "config": {"devices": {"count": 10_000}, "sites": {"count": 20}, "readings": {"every_s": 3600, "qos": 1}},
}


def main() -> None:
    """Print the cost of each mode, measured in a separate process."""
    for name, execute in (("simulate", simulate), ("with segments", _with_segments)):
        process = multiprocessing.Process(target=_measure, args=(name, execute))
        process.start()
        process.join()


def _measure(name: str, execute) -> None:
    before_s = simpy_pattern(16, REQUESTS)[0]
    began = time.process_time()
    summary = execute(parse(DAY))
    spent_s = time.process_time() - began
    simpy_per_s = 2 * REQUESTS / (before_s + simpy_pattern(16, REQUESTS)[0])
    scaled_s = spent_s * simpy_per_s / SIMPY_PER_S
    arrived = next(metric["value"] for metric in summary["metrics"] if metric["key"] == "arrived")
    print(
        f"{name:13} {spent_s:5.1f} CPU-s  {summary['events']:,} events  {arrived:,} readings received by the region  "
        f"{resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024:,.0f} MB"
    )
    print(
        f"  SimPy baseline {simpy_per_s:,.0f} requests/CPU-s; event rate {summary['events'] / spent_s / simpy_per_s:.1f} x that; "
        f"{scaled_s:.1f} s on the reference CPU (target {AT_MOST_S:.0f} s: {'met' if scaled_s < AT_MOST_S else 'MISSED'})"
    )


def _with_segments(document) -> dict:
    """Produce all segments as a worker does, without storing them."""
    run, thresholds = prepare(document), gc.get_threshold()
    gc.set_threshold(GARBAGE_AFTER, *thresholds[1:])
    for _segment in run.segments():
        pass
    gc.set_threshold(*thresholds)
    return run.summary()
