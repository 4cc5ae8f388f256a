"""The masters and workers of a run, for the modules that they import and that therefore cannot pass their classes to `World.of`."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, cast

if TYPE_CHECKING:
    from simulator.engine.world import World
    from simulator.systems.map_reduce.master import Master
    from simulator.systems.map_reduce.worker import Worker


def list_masters(world: World[object]) -> Sequence[Master]:
    """In order, also those that have crashed or left."""
    return cast("Sequence[Master]", world.of("master"))


def list_workers(world: World[object]) -> Sequence[Worker]:
    """In order, also those that have crashed or left."""
    return cast("Sequence[Worker]", world.of("worker"))
