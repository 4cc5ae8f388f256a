"""Finds which servers of a log were in service together, which of them differ, and the strategy that chose between them."""

from itertools import groupby

import numpy as np
from numpy.typing import NDArray

from simulator.scenarios.recordings.fitted import Group
from simulator.scenarios.recordings.pool import Pool
from simulator.scenarios.recordings.queues import Floats
from simulator.scenarios.recordings.visits import Indices, Visits, ranked
from simulator.scenarios.recordings.workers import found_in_flight

MIN_SPEED_RATIO, MIN_SHARE_RATIO = 1.12, 1.25
"""Smaller differences between servers are ignored, even if they are significant."""

OUTAGE_GAP_RATIO = 20
"""A server was out of service if it waited this many times as long as usual for its next request."""

MAX_GROUPS = 100
LOAD_AWARE = ("least_connections", "power_of_two")


def in_service(visits: Visits, count: int) -> NDArray[np.bool_]:
    """Which of `count` servers were in service at a typical moment. Servers that replaced each other count once."""
    first, last = np.full(count, np.inf), np.full(count, -np.inf)
    np.minimum.at(first, visits.server, visits.start)
    np.maximum.at(last, visits.server, visits.start)
    requests = np.bincount(visits.server, minlength=count)
    reach = np.where(requests > 0, 5 * np.maximum(last - first, 0) / np.maximum(requests, 1), 0.0)
    moments = np.quantile(visits.start, np.linspace(0.1, 0.9, 9), method="nearest")
    present = sorted(((first - reach <= moment) & (moment <= last + reach) for moment in moments), key=np.count_nonzero)
    typical: NDArray[np.bool_] = present[len(present) // 2]
    return typical


def levels(values: Floats, errors: Floats, min_ratio: float) -> Floats:
    """Replace positive `values` by the mean of their cluster. Clusters are split only where they differ beyond the relative `errors`."""
    logs = np.log(values)  # a relative error of a value is an absolute error of its logarithm
    weights = 1 / errors**2
    found = np.empty(len(values))
    pending = [np.argsort(logs)]
    while pending:
        members = pending.pop()
        if lower_count := _find_split(logs[members], weights[members], min_ratio):
            pending += [members[:lower_count], members[lower_count:]]
        else:
            found[members] = np.average(values[members], weights=weights[members])
    return found


def _find_split(logs: Floats, weights: Floats, min_ratio: float) -> int:
    """How many of the sorted `logs` belong to the lower of two clusters; 0 if they are one cluster."""
    count = len(logs)
    if count < 2:
        return 0
    # Element i of each array describes the split after value i.
    masses, sums = np.cumsum(weights), np.cumsum(weights * logs)
    lower_mass, upper_mass = masses[:-1], masses[-1] - masses[:-1]
    lower_mean = sums[:-1] / lower_mass
    upper_mean = (sums[-1] - sums[:-1]) / upper_mass
    gaps = upper_mean - lower_mean
    explained = gaps**2 * lower_mass * upper_mass / masses[-1]  # the sum of squares between the two clusters
    best = int(np.argmax(explained))
    # Noise alone gives a chi-squared total, of mean `count` and variance 2 * `count`. Allow four standard deviations, and a margin.
    noise_limit = count + 4 * (2 * count) ** 0.5 + 4
    is_real = explained[best] > noise_limit and gaps[best] > np.log(min_ratio)
    return best + 1 if is_real else 0


def shares(visits: Visits, count: int) -> Floats:
    """The request rate of each server while it was in service, relative to the lowest level."""
    # Gaps are counted in requests to all servers and not in time, so that a varying load does not matter.
    ranks = ranked(np.argsort(visits.start, kind="stable"))[visits.arrivals]  # grouped by server
    request_counts = np.bincount(visits.server[visits.arrivals], minlength=count)
    boundaries = np.cumsum(request_counts)[:-1]
    gaps = [_list_gaps_in_service(own_ranks, count) for own_ranks in np.split(ranks, boundaries)]
    rates = np.array([1 / own.mean() for own in gaps])
    relative_errors = np.array([len(own) ** -0.5 for own in gaps])
    found = levels(rates, relative_errors, MIN_SHARE_RATIO)
    return found / float(found.min())


def _list_gaps_in_service(ranks: Indices, server_count: int) -> Indices:
    """The gaps between one server's requests, without outages. With too few requests to tell, the gap of an equal share."""
    if len(ranks) <= 2:
        return np.array([server_count])
    gaps = np.diff(ranks)
    return gaps[gaps <= OUTAGE_GAP_RATIO * np.median(gaps)]


def speeds(server: Indices, work: Floats, count: int) -> Floats:
    """The speed of each server, relative to the median server."""
    requests = np.bincount(server, minlength=count)
    typical = max(float(work.mean()), 1.0)
    means = np.where(requests > 0, np.bincount(server, work, count) / np.maximum(requests, 1), typical).clip(typical / 1000)
    relative = work / means[server]
    relative = np.minimum(relative, np.quantile(relative, 0.998))  # one stall does not make a server slow
    means *= np.where(requests > 0, np.bincount(server, relative, count) / np.maximum(requests, 1), 1.0).clip(1e-3)
    found = levels(means, max(float(relative.std()), 0.1) / np.maximum(requests, 1) ** 0.5, MIN_SPEED_RATIO)
    return np.round(np.sort(found)[(count - 1) // 2] / found, 3).clip(0.001, 1000)


def has_outage(visits: Visits, members: Indices) -> bool:
    """Whether one of the servers `members` received nothing for a long time while the others did."""
    ranks, count = ranked(np.argsort(visits.start, kind="stable")), len(visits.start)
    gaps = (np.diff(np.sort(ranks[visits.server == member]), prepend=0, append=count) for member in members)
    return any(own.max() > max(count / 20, 40 * float(np.median(own))) for own in gaps)


def misfit(observed: Visits, lead: Floats, work: Floats, pool: Pool, coarse: bool) -> float:
    """How much a replay on `pool` differs from the log, in latency and in how evenly it spreads requests. About 1 is a match.

    `lead` is the time that each request spent in the proxy.
    """
    lead = lead - lead.min()
    order, floor = np.argsort(observed.start - lead, kind="stable"), float(observed.stay.mean()) / 20 + 1.0
    replayed = pool.serve((observed.start - lead)[order], work[order])
    slower = float(np.log(replayed.stay + floor).mean() - np.log(observed.stay + lead + floor).mean())
    if not coarse:  # how much emptier than average the chosen server was
        found = [(found_in_flight(visits).mean() + 0.02) / visits.stay.mean() for visits in (replayed, observed)]
        return float(np.hypot(slower / 0.06, np.log(found[0] / found[1]) / 0.07))
    drifts = min(replayed.drift(), 10.0), min(observed.drift(), 10.0)
    return float(np.hypot(slower / 0.06, np.log((drifts[0] + 0.5) / (drifts[1] + 0.5)) / 0.2))


def groups(pool: Pool) -> tuple[Group, ...]:
    """Runs of identical servers, in the pool's order if there are not too many."""
    servers = list(zip(pool.workers.tolist(), pool.speeds.tolist(), pool.weights.round(2).tolist(), strict=True))
    if len(list(groupby(servers))) > MAX_GROUPS:
        servers.sort()
    return tuple(
        Group(count=len(list(run)), workers=workers, speed=speed, weight=weight) for (workers, speed, weight), run in groupby(servers)
    )
