"""The CPU time of map tasks that process real records."""

from collections.abc import Iterator

from simulator.engine.clock import S
from simulator.engine.cost import Cost
from simulator.engine.words import N_
from simulator.parts.costs import mean_ms, running_ms
from simulator.systems.map_reduce.config import Config, Drawn

RECORD_S = 2e-6

FEWER_RECORDS = N_("lower {field} or config.splits")


def costs(config: Config, duration_ns: int, _inputs: object) -> Iterator[Cost]:
    """The cost of the tasks of the first job that are certain to run. The other inputs have few records or none."""
    if isinstance(config.input, Drawn) and duration_ns >= S:
        slowest_mb_s = min(config.disk_mb_s, config.network_mb_s, config.rack_mb_s) / config.map_slots
        task_s = mean_ms(config.map_work) / 1000 + config.split_mb * (1 + config.output_share) / slowest_mb_s
        task_s = task_s * (config.slowness if config.slow_workers else 1) + config.failures.heartbeat_s
        tasks = min(config.splits, config.workers * config.map_slots * (running_ms(config, duration_ns) / 1000 // task_s))
        yield Cost("input.records", cpu_s=tasks * config.input.records * RECORD_S, advice=FEWER_RECORDS)
