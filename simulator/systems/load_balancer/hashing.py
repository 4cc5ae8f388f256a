"""The second documented path of these names, which custom strategies import."""

from simulator.parts.balancing.hashing import hashed

__all__ = ["hashed"]
