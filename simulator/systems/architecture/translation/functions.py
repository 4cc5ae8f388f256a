"""The kernel's initial arrays for functions, and for the queues that deliver events to them."""

from typing import TypedDict

import numpy as np

from simulator.engine.chance import key
from simulator.engine.clock import NEVER, S
from simulator.parts.jit.tables import Floats, Grid, Ints, Table, new_grid, table_of
from simulator.parts.load import laws
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.kernel.enums import ReuseOrder
from simulator.systems.architecture.kernel.feature_records import Environment, Function, Pool, RedeliveryPolicy
from simulator.systems.architecture.kernel.layout import AUTOSCALER_TICKS, HISTOGRAM_MINUTES
from simulator.systems.architecture.kernel.records import Event
from simulator.systems.architecture.options.diagram import FunctionPart

MAX_FUNCTION_DURATION = 900 * S
"""AWS Lambda's longest timeout. An event queue waits no longer for a response."""
EXTRA_ENVIRONMENTS = 100_000
"""Additional rows for a component with one function per key: idle environments of other functions cannot serve a call."""


class FunctionArrays(TypedDict):
    """The fields of State that describe functions."""

    pools: Table[Pool]
    cold_starts: Floats
    environments: Grid[Environment]
    available: Grid[Event]
    functions: Grid[Function]
    idle_histograms: Ints
    calls_area_history: Ints


def function_arrays(config: Config, seed: int, keys: int) -> FunctionArrays:
    """The arrays of all function components. keys: the number of data items."""
    functions = config.functions
    rows = max(1, len(functions))
    capacity = max((EXTRA_ENVIRONMENTS * function.each_thing + function.limit + function.provisioned for function in functions), default=1)
    in_heap = max((function.limit + function.provisioned for function in functions if not _uses_lists(function)), default=1)
    per_pool = keys if any(function.each_thing for function in functions) else 1
    environments, cold_starts = new_grid(Environment, rows, capacity), np.zeros((rows, 4))
    environments["next"] = np.arange(1, capacity + 1)
    for pool_id, function in enumerate(functions):
        parameters = laws.service_law(function.start)[1]
        cold_starts[pool_id, : len(parameters)] = parameters
    histograms = (rows, per_pool, HISTOGRAM_MINUTES) if any(function.learns for function in functions) else (1, 1, 1)
    return FunctionArrays(
        pools=table_of(Pool, [_pool(config, function, seed) for function in functions]),
        cold_starts=cold_starts,
        environments=environments,
        available=new_grid(Event, rows, 4 * in_heap),
        functions=new_grid(Function, rows, per_pool),
        idle_histograms=np.zeros(histograms, np.int64),
        calls_area_history=np.zeros((rows, AUTOSCALER_TICKS), np.int64),
    )


def _pool(config: Config, function: FunctionPart, seed: int) -> Pool:
    return Pool(
        limit=min(function.limit, function.reserved or function.limit),
        concurrency=function.concurrency or 1,
        unreserved=function.reserved is None,
        provisioned=function.provisioned,
        keep_alive=laws.whole(function.keep_alive_s * S),
        reuse_order=ReuseOrder.MOST_RECENTLY_USED if function.first == "latest" else ReuseOrder.YOUNGEST,
        start_distribution=laws.service_law(function.start)[0],
        start_key=key(seed, f"start/{function.name}"),
        timeout=-1 if function.timeout_s is None else laws.whole(function.timeout_s * S),
        init_timeout=-1 if function.start_timeout_s is None else laws.whole(function.start_timeout_s * S),
        queue_timeout=laws.whole((function.wait_s or 0) * S),
        call_interval=0 if function.rate_per_s is None else max(1, laws.whole(S / function.rate_per_s)),
        function_per_key=function.each_thing,
        adaptive_keep_alive=function.learns,
        uses_lists=_uses_lists(function),
        bug_mixes_tenants=config.faulty == "mixes_tenants",
        burst=function.burst,
        refill_rate=function.growth_per_s,
        tokens=function.burst,
        correct_tokens=function.burst,
        target_utilisation=function.aim_share or 0.0,
    )


def _uses_lists(function: FunctionPart) -> bool:
    return function.each_thing or function.learns


def unreserved_limit(config: Config) -> int:
    """The part of the account's concurrency limit that no function has reserved; NEVER if the account has no limit."""
    if config.functions_at_work is None:
        return NEVER
    reserved = 0 if config.faulty == "lends_what_is_reserved" else sum(function.reserved or 0 for function in config.functions)
    return config.functions_at_work - reserved


def redelivery_table(config: Config) -> Table[RedeliveryPolicy]:
    """The redelivery policy of each queue. Only event queues use theirs."""
    policies = [
        RedeliveryPolicy(
            max_retries=(queue.error_tries or 3) - 1,
            error_backoff=laws.whole((queue.error_pause_s or 60) * S),
            throttle_backoff=S,
            max_throttle_backoff=300 * S,
            max_age=laws.whole((queue.age_s or 6 * 3600) * S),
        )
        for queue in config.parts
        if queue.kind == "queue"
    ]
    return table_of(RedeliveryPolicy, policies or [RedeliveryPolicy()])
