"""What decides which of two edge deployments is better."""

from simulator.engine.client_measure import FAILED_OPERATIONS, ClientMeasure, defects
from simulator.engine.words import N_
from simulator.systems.edge.findings import COUNTS

CLIENT_MEASURES = (
    *defects(COUNTS, "ever_broken", "dropped", "changes_lost", "lost", "twice", "false_wills"),
    ClientMeasure("metrics.task_ms", N_("a mean task latency of {value}")),
    FAILED_OPERATIONS,
    ClientMeasure("metrics.delivered_share", N_("{value} of readings delivered"), better=1, smallest=0.05),  # some are always in transit
    ClientMeasure("metrics.age_s", N_("a mean data age of {value}"), tier=2),
)
