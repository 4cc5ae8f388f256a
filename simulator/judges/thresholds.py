"""The thresholds that the findings of several systems share."""

from simulator.engine.clock import S

NOTICEABLE_NS = S
"""A shorter pause is no finding."""
USUAL_LATENCIES = 5
"""A wait of this many times the median latency, if it is noticeable, is the latency limit: no longer normal."""
MIN_FAILURES = 3
"""Fewer failures in a row may be random."""
LONG_SHARE = 0.1
"""A protocol that pauses for this share of the run has failed. It may pause for less, for example during an election."""
