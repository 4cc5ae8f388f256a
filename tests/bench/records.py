"""A million records through a hundred partitions of three replicas, to a consumer that reads them all.

CPU-seconds with every property looked at and the whole trace hashed, as `manage.py simulate` does it, and with all segments made for a
viewer, as a worker does it.
"""

import time

from simulator.scenarios import play
from simulator.scenarios.document import ScenarioDocument, parse

RECORDS, AT_MOST_S = 1_000_000, 30.0
CONFIG = {
    "topics": {"partitions": 100, "replication_factor": 3, "min_insync_replicas": 2}, "brokers": {"count": 3},
    "producers": {"between": {"law": "constant", "delay_ms": 0.05}, "records": RECORDS},
    "consumers": {"work": {"law": "constant", "delay_ms": 0.01}}}


def scenario() -> ScenarioDocument:
    """Twenty records a millisecond, until all are written and read."""
    return parse({"format": "distviz-scenario/1", "system": "replicated_log", "duration_s": 55, "config": CONFIG})


def main() -> None:
    """Print what they cost."""
    for name, spend in (("simulated", play.simulate), ("with all segments", _segments)):
        document = scenario()
        began = time.process_time()
        summary = spend(document)
        spent_s = time.process_time() - began
        read = next(metric["value"] for metric in summary["metrics"] if metric["key"] == "read")
        assert read == RECORDS, f"{read:,} of {RECORDS:,} records were read"
        verdict = "holds" if spent_s < AT_MOST_S else "MISSED"
        print(f"{name:18} {spent_s:6.1f} CPU-s  {summary['events']:9,} events  (at most {AT_MOST_S:.0f} s: {verdict})")


def _segments(document: ScenarioDocument) -> dict:
    playing = play.prepare(document)
    for _segment in playing.segments():
        pass
    return playing.summary()
