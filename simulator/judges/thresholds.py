"""The thresholds that the findings of several systems share. The status line reads them from lib/thresholds.js, which is generated."""

from simulator.engine.clock import S

NOTICEABLE_NS = S
"""A shorter pause is no finding."""
USUAL_LATENCIES = 5
"""A wait of this many times the median latency, if it is noticeable, is the latency limit: no longer normal."""
MIN_FAILURES = 3
"""Fewer failures in a row may be random."""
SERIOUS_REQUESTS, SERIOUS_OPERATIONS = 0.01, 0.1
"""The share of all requests, or of a protocol's operations, from which failures are a failure of the run and not a warning."""
LONG_SHARE = 0.1
"""A protocol that pauses for this share of the run has failed. It may pause for less, for example during an election."""
