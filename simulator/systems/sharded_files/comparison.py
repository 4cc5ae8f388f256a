"""What decides which of two file systems is better."""

from simulator.engine.client_measure import FAILED_OPERATIONS, LONGEST_STALL, MEDIAN_LATENCY, ClientMeasure, defects
from simulator.engine.words import N_
from simulator.systems.sharded_files.findings import COUNTS

CLIENT_MEASURES = (
    *defects(COUNTS, "unavailable", "twice"),
    FAILED_OPERATIONS,
    LONGEST_STALL,
    ClientMeasure("metrics.moved_mb", N_("{value} of data moved")),
    MEDIAN_LATENCY,
    ClientMeasure("metrics.most_under_replicated", N_("up to {value} under-replicated blocks"), tier=2),
)
