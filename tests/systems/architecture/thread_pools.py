"""Services and bursts of requests that exhaust thread pools."""

from tests.systems.architecture.diagrams import constant


def endpoint(name, ms, *callee, do="pause", **more):
    calls = [{"do": "call", "part": callee[0], "endpoint": callee[1]}] if callee else []
    return {"name": name, "steps": [{"do": do, "time": constant(ms)}, *calls], **more}


def component(name, *endpoints, **more):
    return {"kind": "service", "name": name, "endpoints": list(endpoints), **more}


def burst(count, part="a"):
    """Clients that all send a request at the same moment, once a second."""
    return [
        {
            "kind": "clients",
            "name": f"{part} user {number}",
            "arrivals": {"law": "deterministic", "rate_per_s": 1},
            "asks": [{"part": part}],
        }
        for number in range(count)
    ]
