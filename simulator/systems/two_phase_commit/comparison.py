"""What decides which of two commit protocols is better."""

from simulator.engine.client_measure import OF_PROTOCOLS, ClientMeasure
from simulator.engine.words import N_

CLIENT_MEASURES = (
    ClientMeasure("metrics.open_doubt_ms", N_("an unresolved time in doubt of {value}"), smallest=500),
    ClientMeasure("metrics.longest_doubt_ms", N_("a transaction blocked for {value}"), smallest=500),
    *OF_PROTOCOLS,
    ClientMeasure("metrics.messages", N_("{value} messages per transaction"), tier=2),
    ClientMeasure("metrics.forced", N_("{value} forced writes per transaction"), tier=2),
)
