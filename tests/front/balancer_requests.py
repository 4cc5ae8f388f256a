"""Small load balancer scenarios, and the requests and latencies in their traces."""

from simulator.stage.codec import unpack


def document(seconds, rate_per_s, mean_ms, servers, **config):
    """A scenario with round robin, Poisson arrivals and exponential service times."""
    return {
        "format": "distviz-scenario/1",
        "system": "load_balancer",
        "title": "Test",
        "duration_s": seconds,
        "seed": 3,
        "config": {
            "arrivals": {"law": "poisson", "rate_per_s": rate_per_s},
            "service": {"law": "exponential", "mean_ms": mean_ms},
            "servers": servers,
            "strategy": {"name": "round_robin"},
            **config,
        },
    }


def requests_of(payloads):
    """Every request of an unsampled trace, as its last segment has it."""
    latest = {}
    for payload in payloads:
        table = {name: column.tolist() for name, column in unpack(payload)["tables"]["requests"].items()}
        latest |= {row[0]: dict(zip(table, row, strict=True)) for row in zip(*table.values(), strict=True)}
    return list(latest.values())


def latencies_of(requests, t_ns):
    return sorted(request["done"] for request in requests if request["outcome"] == 1 and request["sent_ns"] + request["done"] <= t_ns)


def percentile(ordered, percent):
    return ordered[-(-len(ordered) * percent // 100) - 1]
