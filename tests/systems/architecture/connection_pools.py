"""A service that queries its database through a connection pool."""

from tests.systems.architecture.deterministic import app, call, db, users
from tests.systems.architecture.diagrams import link

READ = call("db")


def shop(*steps, rate=1, pool=None, service=None, database=None, clients=None):
    """Queries of 100 ms over a pool of one connection."""
    return {
        "parts": [users(rate, **clients or {}), app(*steps or [READ], **service or {}), db(100, **{"cores": 100} | (database or {}))],
        "links": [link("clients", "app"), link("app", "db", **{"pool_size": 1} | (pool or {}))],
    }
