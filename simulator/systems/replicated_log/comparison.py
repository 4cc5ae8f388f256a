"""What decides which of two Kafka clusters is better."""

from simulator.engine.client_measure import FAILED_OPERATIONS, HANGING_OPERATIONS, LONGEST_STALL, MEDIAN_LATENCY, ClientMeasure, defects
from simulator.engine.words import N_
from simulator.systems.replicated_log.findings import COUNTS

CLIENT_MEASURES = (
    *defects(COUNTS, "lost", "deleted_unread", "passed_over", "skipped", "stored_twice", "read_again"),
    FAILED_OPERATIONS,
    LONGEST_STALL,
    HANGING_OPERATIONS,
    ClientMeasure("metrics.offline", (N_("{count} offline partition"), N_("{count} offline partitions")), noise="defect"),
    MEDIAN_LATENCY,
    ClientMeasure("metrics.stopped", N_("consumers stopped for {value}"), smallest=1),
    ClientMeasure("metrics.lag_age", N_("a consumer lag of {value} at the end"), smallest=5),
    ClientMeasure("metrics.lag_peak", N_("a peak consumer lag of {value} records"), tier=2, smallest=100),
)
