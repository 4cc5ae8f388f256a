"""A sample as a row of integers: the totals, then some numbers for each server. kernel/sampling.py writes them."""

OPEN, SENT, SUCCEEDED, FAILED, FAILED_AFTER_WARM_UP, AT_BALANCERS, LATE, LATE_IN_SERVICE, FIRST_SERVER = range(9)
"""The requests in the system, totals since time 0, and the attempts that are queued in a balancer.

LATE: the open requests that have become late since the last sample; LATE_IN_SERVICE: those of them that have been in service for longer
than their limit. Late requests are counted only if the cell `counts_late` is set.
"""
SERVER_COLUMNS = 6
QUEUED_AT, BUSY_AT, IN_FLIGHT_AT, BACKLOG_AT, ATTEMPTS_AT, LATE_AT = range(FIRST_SERVER, FIRST_SERVER + SERVER_COLUMNS)
"""The columns of the first server. Its backlog includes the requests that are queued for it in a balancer. Its attempts are those since
the warm-up. A late request counts for the server of its first attempt."""
QUEUED, BUSY, IN_FLIGHT, BACKLOG, ATTEMPTS, LATE_BY_SERVER = (
    slice(column, None, SERVER_COLUMNS) for column in range(FIRST_SERVER, FIRST_SERVER + SERVER_COLUMNS)
)
"""The same columns of all servers."""


def width(servers: int) -> int:
    """The length of a row."""
    return FIRST_SERVER + SERVER_COLUMNS * servers
