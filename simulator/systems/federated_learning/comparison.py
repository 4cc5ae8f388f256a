"""What decides which of two trainings is better."""

from simulator.engine.client_measure import ClientMeasure
from simulator.engine.words import N_

SMALLEST_ACCURACY = 0.02
"""No smaller difference in accuracy matters."""
CLIENT_MEASURES = (
    ClientMeasure("metrics.accuracy", N_("an accuracy of {value}"), better=1, smallest=SMALLEST_ACCURACY),
    ClientMeasure("metrics.worst_label", N_("an accuracy of {value} on the worst digit"), better=1, smallest=0.1),
    ClientMeasure("metrics.epsilon", N_("a privacy loss (epsilon) of {value}")),
    ClientMeasure("metrics.target_s", N_("the target accuracy after {value}"), tier=2, never=N_("a missed target accuracy")),
    ClientMeasure("metrics.bytes", N_("{value} of traffic"), tier=2),
)
