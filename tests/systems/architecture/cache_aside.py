"""A service with a look-aside cache in front of its database."""

from tests.systems.architecture.diagrams import clients, constant


def shop(cache=None, step=None, db=None, users=None, writes=0):
    def endpoint(name):
        return {"name": name, "steps": [{"do": "call", "part": "db", "endpoint": name, "cache": "cache", **(step or {})}]}

    asks = [{"part": "app", "endpoint": "read", "share": 1 - writes}, {"part": "app", "endpoint": "write", "share": writes}]
    return {
        "parts": [
            clients(400, asks=asks, **(users or {})),
            {"kind": "service", "name": "app", "endpoints": [endpoint("read"), endpoint("write")]},
            {"kind": "cache", "work": constant(0.1), **(cache or {})},
            {"kind": "store", "name": "db", "read": constant(1), "write": constant(1), **(db or {})},
        ]
    }


def lookups(run):
    return int(run.state.caches["hits"].sum()), int(run.state.caches["misses"].sum())
