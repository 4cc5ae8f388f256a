"""What decides which of two jobs is better."""

from simulator.engine.client_measure import ClientMeasure, defects
from simulator.engine.words import N_

CLIENT_MEASURES = (
    ClientMeasure("metrics.job_s", N_("a job time of {value}"), never=N_("an incomplete job")),
    defects("skipped", N_("{count} skipped record"), N_("{count} skipped records")),
)
