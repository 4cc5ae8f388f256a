"""Re-exports simulator.parts.balancing.hashing under its released import path."""

from simulator.parts.balancing.hashing import POSITIONS, hashed, successor

__all__ = ["POSITIONS", "hashed", "successor"]
