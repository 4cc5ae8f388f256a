"""What decides which of two Raft clusters is better."""

from simulator.engine.client_measure import OF_PROTOCOLS, ClientMeasure
from simulator.engine.words import N_

CLIENT_MEASURES = (
    *OF_PROTOCOLS,
    ClientMeasure("metrics.elections", (N_("{count} election"), N_("{count} elections")), tier=2, noise="count"),
)
