"""Estimates how fast this installation computes experiments, to predict the duration of a new one.

When an estimate is first wanted, a worker measures the cost of a replication and of a request. The durations of recent experiments then
correct this for other users' work, database overhead and the number of workers.
"""

import json
import time
from contextlib import suppress
from dataclasses import asdict, dataclass, replace

import redis

from simulator.runs.announce import connection
from simulator.runs.models import Experiment, State
from simulator.runs.scheduling import task_queue
from simulator.scenarios.document import ScenarioDocument, bare, parse
from simulator.scenarios.library import builtin_scenario
from simulator.scenarios.replication import record

KEY = "distviz:pace"
REQUESTED_KEY = "distviz:pace-requested"
REQUEST_AGAIN_S = 60
"""A measurement that has not arrived after this long is requested again."""

SCENARIO = "calm"
START_S = 3.0
"""Approximate fixed overhead of an experiment: its tasks are queued, and each process loads the kernels that it needs."""

SHORT_S, LONG_S = 1, 600
"""Simulated durations of the two benchmark replications: one nearly empty, one dominated by its requests."""

REPETITIONS = 4
RECENT_EXPERIMENTS = 5


@dataclass(frozen=True, slots=True)
class Pace:
    """The cost of an experiment in seconds: at the start, per replication and per request."""

    start_s: float
    replication_s: float
    request_s: float

    def seconds(self, replications: int, requests: int) -> float:
        """The time that this much work takes, without the startup overhead."""
        return replications * self.replication_s + requests * self.request_s


def measure() -> Pace | None:
    """Benchmark this process and publish the result for `expected`. None if the benchmark's scenario has been removed."""
    document = builtin_scenario(SCENARIO)
    if document is None:
        return None
    few, short = _timed(document, SHORT_S)
    many, long = _timed(document, LONG_S)
    request_s = max(0.0, (long - short) / (many - few)) if many > few else 0.0
    pace = Pace(START_S, max(0.0, short - few * request_s), request_s)
    with suppress(redis.RedisError):  # without Redis there is simply no estimate
        connection().set(KEY, json.dumps(asdict(pace)))
    return pace


def expected() -> Pace | None:
    """The pace to expect for a new experiment. If no worker has published one, it is requested, and the result is None."""
    try:
        stored = connection().get(KEY)
        if not stored:
            _request_measurement()
            return None
    except redis.RedisError:
        return None
    pace = Pace(**json.loads(stored))
    under_load = Experiment.objects.filter(requests__gt=0)  # metric experiments count no requests and do not reflect this pace
    rows = under_load.filter(state=State.DONE, started__isnull=False, finished__isnull=False).order_by("-created")[:RECENT_EXPERIMENTS]
    actual_s = sum(max(0.0, (row.finished - row.started).total_seconds() - START_S) for row in rows)
    predicted_s = sum(pace.seconds(row.done, row.requests) for row in rows)
    factor = actual_s / predicted_s if actual_s and predicted_s else 1.0
    return replace(pace, replication_s=factor * pace.replication_s, request_s=factor * pace.request_s)


def _request_measurement() -> None:
    """Queue one measurement, however many pages want it."""
    if connection().set(REQUESTED_KEY, 1, nx=True, ex=REQUEST_AGAIN_S):
        task_queue.queue_pace()


def _timed(document: ScenarioDocument, duration_s: float) -> tuple[float, float]:
    """The mean (requests, seconds) of a replication that simulates `duration_s`."""
    benchmark = parse({**bare(document.document()), "duration_s": duration_s, "warm_up_s": 0})
    record(benchmark, 1, 0, {})  # not timed: the first one also loads the compiled kernel
    start = time.perf_counter()
    sent = sum(record(benchmark, seed, 0, {})[0]["sent"] for seed in range(2, 2 + REPETITIONS))
    return sent / REPETITIONS, (time.perf_counter() - start) / REPETITIONS
