"""Checks sentences about connection pools and max_connections, against the diagram, the exported calls and the segments' `figures`."""

import numpy as np

from tests.reports.claims_queues import _mean
from tests.reports.claims_text import Shown, claim, require, seconds
from tests.reports.claims_trace import Reading, Trace

POOL = "the connection pool from {NAME} to {NAME}"


def _of_link(trace: Trace, figure: str, source: str, target: str) -> np.ndarray:
    links = [tuple(link) for link in trace.segments[-1].tables["meta"]["figures"]["links"]]
    require((source, target) in links, "there is no such link")
    return trace.figure(f"link_pool_{figure}", len(links))[:, links.index((source, target))]


def _period(trace: Trace, start: Shown | None, stop: Shown | None) -> np.ndarray:
    """The samples of a period; without one, those of the last tenth of the run."""
    return (trace.sample_times >= (start.low if start else 0.9 * trace.end_ns)) & (trace.sample_times <= (stop.high if stop else np.inf))


@claim(f"{POOL} (?:is saturated|is the bottleneck|was the bottleneck between {{T}} and {{T}})")
def pool_is_full(reading: Reading, source: str, target: str, start: Shown | None, stop: Shown | None) -> None:
    """Calls were queued for it, or nearly all its connections in use, for most of the time."""
    trace, reading.place = reading.trace, source
    is_full = (_of_link(trace, "queued", source, target) > 0) | (_of_link(trace, "utilisation", source, target) > 0.9)
    require(is_full[_period(trace, start, stop)].mean() > 0.5, "it had free connections for most of that time")


@claim(f"{POOL} would saturate first, with a mean utilisation of {{P}}")
def pool_would_saturate(reading: Reading, source: str, target: str, share: Shown) -> None:
    """After the warm-up. No component's cores have more."""
    trace = reading.trace
    actual = _of_link(trace, "utilisation", source, target)[trace.sample_times > trace.document.warm_up_ns].mean()
    require(share.fits(actual, 0.02), f"its mean utilisation is {actual:.2%}")
    require(_mean(trace, "utilisation").max() <= share.high + 0.02, "a component has more")


@claim(f"{POOL} is saturated; {{N}} requests? (?:are|is) queued for it")
def queued_for_pool(reading: Reading, source: str, target: str, count: int) -> None:
    """At the end."""
    pool_is_full(reading, source, target, None, None)
    actual = _of_link(reading.trace, "queued", source, target)[-1]
    require(count == actual, f"{actual} are queued for it")


@claim("the connection limit of {NAME} (?:is the bottleneck|was the bottleneck between {T} and {T})")
def limit_is_reached(reading: Reading, database: str, start: Shown | None, stop: Shown | None) -> None:
    """All its connections were open for most of the time."""
    trace, reading.place = reading.trace, database
    opened, limit = (trace.figure(name)[:, list(trace.parts).index(database)] for name in ("connections", "connection_limit"))
    require(((limit > 0) & (opened >= limit))[_period(trace, start, stop)].mean() > 0.5, "it had connections to spare")


@claim("{NAME} is out of connections: the pools want {N}, and max_connections is {N}")
def pools_want_more(reading: Reading, database: str, wanted: int, limit: int) -> None:
    """The pools are those of the callers' instances at the end."""
    limit_is_reached(reading, database, None, None)
    trace, config = reading.trace, reading.trace.document.options
    actual = sum(_of_link(trace, "size", link.source, database)[-1] for link in config.links if link.target == database)
    require(wanted == actual, f"the pools want {actual}")
    require(limit == trace.figure("connection_limit")[-1, list(trace.parts).index(database)], "it has another limit")


@claim("{P} of the calls from {NAME} get no connection in time")
def pool_timeouts(reading: Reading, share: Shown, source: str) -> None:
    """To the database of the previous sentence. It names no period: the whole run or any last part of it will do."""
    trace, calls = reading.trace, reading.trace.branch.exported
    ended = (trace.callees == reading.place) & np.char.startswith(calls["caller"].astype(str), f"{source}-") & (calls["done_ns"] < np.inf)
    starts = np.linspace(0, trace.end_ns, 20, endpoint=False)
    shares = [(calls["outcome"][mask] == "pool_timeout").mean() for at in starts if (mask := ended & (calls["done_ns"] >= at)).any()]
    require(any(share.fits(actual, 0.005) for actual in shares), f"up to {seconds(trace.end_ns)} the shares are {np.round(shares, 3)}")
