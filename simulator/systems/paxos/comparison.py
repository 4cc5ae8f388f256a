"""What decides which of two runs of Paxos is better."""

from simulator.engine.client_measure import ClientMeasure
from simulator.engine.words import N_

CLIENT_MEASURES = (ClientMeasure("metrics.chosen_ms", N_("a value chosen after {value}"), never=N_("no decision")),)
