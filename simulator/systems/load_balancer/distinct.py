"""Re-exports simulator.parts.balancing.distinct under its released import path."""

from simulator.parts.balancing.distinct import another

__all__ = ["another"]
