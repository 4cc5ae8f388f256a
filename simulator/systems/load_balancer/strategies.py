"""The second documented path of these names, which custom strategies import."""

from simulator.parts.balancing.strategies import BUSY_UNTIL, LOAD, NOTES, SLOTS, WORKED, WORKED_AT, strategy

__all__ = ["BUSY_UNTIL", "LOAD", "NOTES", "SLOTS", "WORKED", "WORKED_AT", "strategy"]
