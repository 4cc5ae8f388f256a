"""Small stress tests whose outcome can be worked out by hand."""

POOL = {
    "format": "distviz-scenario/1",
    "system": "load_balancer",
    "title": "Four servers",
    "duration_s": 10,
    "config": {
        "arrivals": {"law": "poisson", "rate_per_s": 100},
        "service": {"law": "deterministic", "mean_ms": 10},
        "servers": [{"count": 4}],
        "strategy": {"name": "round_robin"},
    },
    "objective": {"below_ms": 200, "failure_share": 0.01},
}
"""At a quarter of its capacity nothing is late, so it passes "none". It fails "errors"."""
ERROR_SHARE = 1 / 4 * 1 / 2
"""Round robin sends a quarter of the requests to the failing server, for half of the run."""
SMALL = {"seeds": 2, "fault_s": 6}
SMALL_FLAGS = ("--seeds", "2", "--fault-duration", "6")
DIAGRAM = "architecture-cache-flushed"
