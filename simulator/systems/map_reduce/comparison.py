"""What decides which of two jobs is better."""

from simulator.engine.client_measure import ClientMeasure, defects
from simulator.engine.words import N_
from simulator.systems.map_reduce.findings import COUNTS

CLIENT_MEASURES = (
    ClientMeasure("metrics.job_s", N_("a job time of {value}"), never=N_("an incomplete job")),
    *defects(COUNTS, "skipped"),
)
