"""A small load balancer, and the result of one lane."""

from simulator.reports.result import Result
from simulator.scenarios import play


def balancer(rate_per_s: float = 42, mean_ms: float = 100, **more) -> dict:
    config = {
        "servers": [{"count": 6}],
        "arrivals": {"law": "poisson", "rate_per_s": rate_per_s},
        "service": {"law": "exponential", "mean_ms": mean_ms},
    }
    return {"format": "distviz-scenario/1", "system": "load_balancer", "duration_s": 30, "config": config, **more}


def run(document, seed, journal=()) -> Result:
    playing = play.prepare(document, seed, journal)
    playing.skip_refused()
    return Result(document, play.finish(playing), playing.timeline(), journal)
