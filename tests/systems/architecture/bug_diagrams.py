"""Diagrams that expose the planted bugs of functions, the outbox and the defences."""

from tests.systems.architecture.diagrams import chain, clients, constant, link, service

RESTING = {
    "parts": [clients(3), {"kind": "function", "limit": 10_000, "steps": [{"do": "work", "time": constant(1000)}]}],
    "links": chain(["clients", "function"]),
}
CROWD, TIMED = {"concurrency": 5, "start": constant(100)}, {"start": constant(12_000), "timeout_s": 5, "start_timeout_s": 10}
OF_FUNCTIONS = {
    "crowds_environments": ("room", CROWD),
    "lends_what_is_reserved": ("account", {"reserved": 10}),
    "overlooks_slow_starts": ("time_out", TIMED),
    "forgets_events": ("done_or_put_aside", {}),
    "mixes_tenants": ("own_globals", {"each_thing": True}),
}


def two_functions(more):
    """Calls arrive both synchronously and as events; a second function takes all the concurrency that it can get."""
    steps = [{"do": "work", "time": constant(300)}]
    return {
        "parts": [
            clients(20, asks=[{"part": "small"}, {"part": "queue"}]),
            clients(200, name="crowd", asks=[{"part": "large"}]),
            {"kind": "queue", "target": "small", "events": True},
            {"kind": "function", "name": "small", "steps": steps, **more},
            {"kind": "function", "name": "large", "steps": steps},
        ],
        "functions_at_work": 40,
    }


def orders(way, faulty="none", remembers=True, **more):
    """200 orders a second, with 50 ms between the database write and the publish of each."""
    slow = {"delay": {"law": "constant", "delay_ms": 25}, "timeout_ms": 500}
    return {
        "parts": [
            clients(200, name="customers", patience_ms=1000),
            {
                "kind": "service",
                "name": "orders",
                "instances": 2,
                "endpoints": [
                    {
                        "name": "place",
                        "steps": [
                            {"do": "work", "time": constant(1)},
                            {"do": "publish", "part": "ledger", "queue": "events", "way": way, "within_s": 3},
                        ],
                    }
                ],
            },
            {"kind": "store", "name": "ledger", "write": constant(1)},
            {"kind": "queue", "name": "events", "target": "shipping"},
            {
                "kind": "service",
                "name": "shipping",
                "remembers": remembers,
                "endpoints": [{"name": "ship", "steps": [{"do": "work", "time": constant(1)}], "deed": "parcel"}],
            },
        ],
        "links": [link("customers", "orders")]
        + [link(source, target, **slow) for source, target in (("orders", "ledger"), ("orders", "events"), ("ledger", "events"))],
        "faulty": faulty,
        **more,
    }


DEFENDED = {
    "forged": {"source": "orders", "target": "payment", "share": 0.05, "authenticated": True},
    "changed": {"source": "orders", "target": "shipping", "share": 0.05, "coded": True},
    "replayed": {"source": "orders", "target": "payment", "share": 0.05},
    "lying": {"store": "products", "count": 1, "asked": 3, "equal": 2},
}


def behind_a_gateway(faulty):
    """Ten users within the limit of 2 requests a second and one above it; other clients never complete a connection."""
    asks = [{"part": "gateway"}]
    return {
        "parts": [
            clients(5, name="users", people=10, asks=asks),
            clients(20, name="pushy", people=1, asks=asks, hostile=True),
            clients(20, name="stalling", stalls=True, hostile=True, asks=asks),
            {"kind": "gateway", "target": "site", "rate_per_s": 2, "burst": 8, "delay": None, "cookies": True, "connections": 50},
            service("site", constant(1)),
        ],
        "links": [link(source, "gateway") for source in ("users", "pushy", "stalling")] + [link("gateway", "site")],
        "faulty": faulty,
    }


OF_GATEWAYS = {"takes_any_cookie": "nothing_false", "one_limit_for_all": "fair_limits", "refuses_after_work": "cheap_refusals"}
