"""What is done to the real proxy in one cell, and how its requests are counted. Nothing here uses the simulator."""

import random
from collections.abc import Callable, Iterable
from math import inf
from typing import NamedTuple

from tests.validation.setups import Request
from tests.validation.stress.cases import CLIENTS, MEAN_WORK_S, RATE_PER_S


class Action(NamedTuple):
    """One of the scenario's actions. server: None for a change of the load, or for all servers."""

    at_s: float
    kind: str
    server: int | None
    params: dict[str, float | str]


class Trial(NamedTuple):
    """A column of the table, as the product has scaled it. Requests are counted if they arrive after the warm-up."""

    duration_s: float
    warm_up_s: float
    actions: tuple[Action, ...]


class Record(NamedTuple):
    """A request as the client saw it. ended_s is infinite if it had no response by the end of the run."""

    sent_s: float
    ended_s: float = inf
    is_ok: bool = False


class Counts(NamedTuple):
    """The requests of one run with a known outcome. late: succeeded too slowly, or overdue at the end."""

    total: int
    failed: int
    late: int


def draw_requests(trial: Trial, seed: int) -> list[Request]:
    """Those of the stress test's tables."""
    return draw_arrivals(trial, seed, RATE_PER_S, _draw_request)


def draw_arrivals(trial: Trial, seed: int, rate_per_s: float, draw_request: Callable[[random.Random, float], Request]) -> list[Request]:
    """Poisson arrivals. A `rate` action changes the speed of the arrivals' clock."""
    rng = random.Random(seed)
    changes = [(action.at_s, float(action.params["factor"])) for action in trial.actions if action.kind == "rate"]
    requests, start_s, factor = [], 0.0, 1.0
    gap_s = rng.expovariate(rate_per_s)
    for end_s, next_factor in [*changes, (trial.duration_s, 1.0)]:
        while start_s + gap_s / factor < end_s:
            start_s += gap_s / factor
            requests.append(draw_request(rng, start_s))
            gap_s = rng.expovariate(rate_per_s)
        gap_s -= (end_s - start_s) * factor
        start_s, factor = end_s, next_factor
    return requests


def _draw_request(rng: random.Random, at_s: float) -> Request:
    work_s = max(round(rng.expovariate(1 / MEAN_WORK_S), 6), 1e-6)
    return Request(at_s, work_s, "/", _name_client(rng.randrange(CLIENTS)))


def _name_client(number: int) -> str:
    """A loopback address of its own, for the strategies that hash it."""
    return f"127.1.{number // 250}.{1 + number % 250}"


def count_requests(records: Iterable[Record], trial: Trial, limit_s: float) -> Counts:
    """A request that is open at the end counts only if it is already overdue."""
    timely = failed = late = 0
    for record in records:
        if record.sent_s < trial.warm_up_s:
            continue
        if record.ended_s > trial.duration_s:
            late += trial.duration_s - record.sent_s > limit_s
        elif not record.is_ok:
            failed += 1
        elif record.ended_s - record.sent_s > limit_s:
            late += 1
        else:
            timely += 1
    return Counts(timely + failed + late, failed, late)
