"""The result of loading a folder of custom systems."""

from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from simulator.custom_systems.load_errors import LoadError
from simulator.engine.system import System

if TYPE_CHECKING:  # most commands simulate nothing and should not pay for importing the load balancer
    from simulator.parts.balancing.strategies import Strategy


@dataclass
class FolderContents:
    """The usable systems and strategies, and the load errors, each by module name."""

    systems: dict[str, System] = field(default_factory=dict)
    strategies: dict[str, "Strategy"] = field(default_factory=dict)
    errors: dict[str, LoadError] = field(default_factory=dict)
    sources: dict[str, list[str]] = field(default_factory=dict)
