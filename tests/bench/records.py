"""Kafka-style replicated log: a million records through 100 partitions with replication factor 3, all read by one consumer.

Measures CPU-seconds with every property checked and the full trace hashed, as in `manage.py simulate`, and with all segments produced
for playback, as in a worker.
"""

import time

from simulator.scenarios import play
from simulator.scenarios.document import ScenarioDocument, parse

RECORDS, AT_MOST_S = 1_000_000, 30.0
CONFIG = {
    "topics": {"partitions": 100, "replication_factor": 3, "min_insync_replicas": 2},
    "brokers": {"count": 3},
    "producers": {"between": {"law": "constant", "delay_ms": 0.05}, "records": RECORDS},
    "consumers": {"work": {"law": "constant", "delay_ms": 0.01}},
}


def scenario() -> ScenarioDocument:
    """Twenty records per millisecond, until all are written and read."""
    return parse({"format": "distviz-scenario/1", "system": "replicated_log", "duration_s": 55, "config": CONFIG})


def main() -> None:
    """Print the CPU time of each mode."""
    for name, execute in (("simulate", play.simulate), ("with segments", _segments)):
        document = scenario()
        began = time.process_time()
        summary = execute(document)
        spent_s = time.process_time() - began
        read = next(metric["value"] for metric in summary["metrics"] if metric["key"] == "read")
        assert read == RECORDS, f"{read:,} of {RECORDS:,} records were read"
        verdict = "met" if spent_s < AT_MOST_S else "MISSED"
        print(f"{name:18} {spent_s:6.1f} CPU-s  {summary['events']:9,} events  (target {AT_MOST_S:.0f} s: {verdict})")


def _segments(document: ScenarioDocument) -> dict:
    run = play.prepare(document)
    for _segment in run.segments():
        pass
    return run.summary()
