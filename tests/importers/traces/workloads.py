"""Builds the spans of requests that arrive at random."""

import numpy as np

from tests.importers.traces.written import Piece


def call(service, start, length, *children, name="get"):
    return Piece(service, name, start, start + length, "server", children=list(children))


def root(at, children, name="GET /"):
    return Piece("shop", name, at, max(child.end for child in children) + 300, "server", children=children)


def requests(shape, count=400, rate_per_s=20, seed=3):
    """Poisson arrivals with log-normal times, in microseconds."""
    random = np.random.default_rng(seed)
    return [
        shape(int(at), lambda median: 2 + int(median * random.lognormal(0, 0.7)))
        for at in np.cumsum(random.exponential(1e6 / rate_per_s, count)) + 100_000
    ]


def steady(median_us=14_000, rate_per_s=148, count=400):
    """Requests that overlap without slowing each other down."""
    return requests(lambda at, draw: root(at, [call("orders", at + 100, draw(median_us))]), count, rate_per_s)
