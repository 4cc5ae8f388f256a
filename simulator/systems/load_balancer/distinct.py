"""The second documented path of these names, which custom strategies import."""

from simulator.parts.balancing.distinct import another

__all__ = ["another"]
