"""MapReduce job of 10,000 tasks on 1,000 workers: one simulated hour including segments, without and with worker crashes.

Measures CPU-seconds and peak memory from the config to the last segment.
"""

import json
import resource
import time

import simulator.systems  # noqa: F401 (registers them)
from simulator.engine.action import Action
from simulator.engine.clock import S
from simulator.engine.simulation import plan, record
from simulator.engine.system import registered

HOUR_S = 3600
AT_MOST_S = 30.0
CONFIG = {
    "input": {"name": "sizes"},
    "splits": 9000,
    "reducers": 1000,
    "workers": 1000,
    "racks": 50,
    "stagger_ms": 1000,
    "map_work": {"law": "exponential", "minimum_ms": 200_000, "mean_ms": 240_000},
    "reduce_work": {"law": "exponential", "minimum_ms": 50_000, "mean_ms": 60_000},
}
CRASHES = [Action(at_s * S, "crash", f"worker-{nth}") for nth, at_s in enumerate(range(200, 1200, 100))]


def main() -> None:
    """Print the cost of one simulated hour."""
    for name, actions in (("no failures", []), (f"{len(CRASHES)} worker crashes", CRASHES)):
        spent_s, events, metrics = measure(actions)
        memory_mb = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024
        verdict = "met" if spent_s < AT_MOST_S else "MISSED"
        print(f"{name:17} {spent_s:6.1f} CPU-s  {events:9,} events  {memory_mb:6,.0f} MB  (target {AT_MOST_S:.0f} s: {verdict})")
        print(
            f"  map tasks {metrics['maps']:,}, reduce tasks {metrics['reduces']:,}, job duration {metrics['job_s'] or HOUR_S:,.0f} s, "
            f"speculative attempts {metrics['copies']}, re-executed map tasks {metrics['again']}"
        )


def measure(actions: list[Action]) -> tuple[float, int, dict]:
    """(CPU-seconds from the config to the last segment, events, metrics by key)."""
    began = time.process_time()
    system, run_plan = registered()["map_reduce"], plan(HOUR_S * S)
    run = system.build(system.config.model_validate_json(json.dumps(CONFIG)), 1, run_plan, {}, {})
    for _segment in record(run, actions, run_plan):
        pass
    return time.process_time() - began, run.events, {metric["key"]: metric["value"] for metric in run.summary()["metrics"]}
