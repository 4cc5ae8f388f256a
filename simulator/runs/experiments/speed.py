"""How fast experiments are computed here, so that one can be told how long a new one may take. An estimate, never more.

A worker measures at its start what a replication costs, and each request in it. What the last experiments took beside that
says how much else there was to do: other people's work, the database, more workers than one.
"""

import json
import time
from contextlib import suppress
from dataclasses import asdict, dataclass, replace

import redis

from simulator.runs.announce import connection
from simulator.runs.models import Experiment, State
from simulator.scenarios.document import ScenarioDocument, bare, parse
from simulator.scenarios.experiments.replication import record
from simulator.scenarios.library import builtin

KEY = "distviz:pace"
START_S = 3.0
"""What an experiment takes beside its replications, about: its tasks wait, and each process reads the kernels that it needs."""

SHORT_S, LONG_S = 1, 600
"""Simulated: one replication in which there is almost nothing to do, and one in which there is much."""

TIMES, LAST = 4, 5


@dataclass(frozen=True, slots=True)
class Pace:
    """Seconds that an experiment takes: to begin, for each replication, and for each request in one."""

    start_s: float
    replication_s: float
    request_s: float

    def seconds(self, replications: int, requests: int) -> float:
        """How long so much takes once it has begun."""
        return replications * self.replication_s + requests * self.request_s


def measure() -> Pace | None:
    """The Pace of this process, told to whoever asks `expected`; None where no scenario can be replicated."""
    document = next((one for one in builtin().values() if one.facts.replicate and not one.recordings() and not one.actions), None)
    if document is None:
        return None
    (few, short), (many, long) = _timed(document, SHORT_S), _timed(document, LONG_S)
    each = max(0.0, (long - short) / (many - few)) if many > few else 0.0
    pace = Pace(START_S, max(0.0, short - few * each), each)
    with suppress(redis.RedisError):  # then nobody is told how long an experiment may take
        connection().set(KEY, json.dumps(asdict(pace)))
    return pace


def expected() -> Pace | None:
    """The Pace that a new experiment may count on; None where nothing has been measured."""
    try:
        told = connection().get(KEY)
    except redis.RedisError:
        return None
    if not told:
        return None
    pace = Pace(**json.loads(told))
    under_load = Experiment.objects.filter(requests__gt=0)  # those of studied metrics count none, and say nothing of this pace
    rows = under_load.filter(state=State.DONE, started__isnull=False, finished__isnull=False).order_by("-created")[:LAST]
    took = sum(max(0.0, (row.finished - row.started).total_seconds() - START_S) for row in rows)
    alone = sum(pace.seconds(row.done, row.requests) for row in rows)
    factor = took / alone if took and alone else 1.0
    return replace(pace, replication_s=factor * pace.replication_s, request_s=factor * pace.request_s)


def _timed(document: ScenarioDocument, duration_s: float) -> tuple[float, float]:
    """(requests, seconds) of a replication that simulates so much, on average."""
    whole = parse({**bare(document.document()), "duration_s": duration_s, "warm_up_s": 0})
    record(whole, 1, 0, {})  # the first one also reads the compiled kernel
    began = time.perf_counter()
    sent = sum(record(whole, seed, 0, {})[0]["sent"] for seed in range(2, 2 + TIMES))
    return sent / TIMES, (time.perf_counter() - began) / TIMES
