"""Checks whether the kernels that are slow to compile are in Numba's cache. It reads the cache's indexes, and loads and compiles nothing.

The keys of the cache cover the source code, Numba's version and the processor, so a stale entry does not count.
"""

from simulator.engine.runtime import compiled

LOAD_BALANCERS: tuple[dict[str, object], ...] = ({}, {"classes": [{"name": "a"}]}, {"fan_out": 2})
"""A config for each variant of the traffic kernel: lean, lean with request classes, and full."""


def has_event_loops() -> bool:
    """Whether every event loop is cached. What else a run may need, such as a strategy, compiles in about a second."""
    return not compiled.POSSIBLE or (_has_traffic_loops() and _has_architecture_loop())


def _has_traffic_loops() -> bool:
    from simulator.systems.load_balancer.config import Config
    from simulator.systems.load_balancer.expected import NOTHING_RECORDED, recorded_keys
    from simulator.systems.load_balancer.kernel.compilation import has_event_loop
    from simulator.systems.load_balancer.kernel.initial_state import new_state

    configs = map(Config.model_validate, LOAD_BALANCERS)
    return all(has_event_loop(new_state(config, 1, NOTHING_RECORDED, recorded_keys(config, {}), 0, True)) for config in configs)


def _has_architecture_loop() -> bool:
    from simulator.systems.architecture.config import Config
    from simulator.systems.architecture.kernel.compilation import has_event_loop
    from simulator.systems.architecture.translation.program import Program
    from simulator.systems.architecture.translation.recorded import recorded
    from simulator.systems.architecture.translation.state import new_state

    config = Config.model_validate({})
    return has_event_loop(new_state(Program(config, 1), 1, 0, True, recorded(config, {})))
