"""What was found in a folder of one's own systems."""

from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from simulator.engine.system import System
from simulator.runs.custom_systems.load_errors import Slip

if TYPE_CHECKING:  # most commands run nothing, and do not wait for the load balancer
    from simulator.parts.balancing.strategies import Strategy


@dataclass
class Found:
    """What a folder holds: by the name of its module each System and each Strategy that can be used, and what is wrong with others."""

    systems: dict[str, System] = field(default_factory=dict)
    strategies: dict[str, "Strategy"] = field(default_factory=dict)
    slips: dict[str, Slip] = field(default_factory=dict)
    sources: dict[str, list[str]] = field(default_factory=dict)
