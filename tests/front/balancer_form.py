"""The load balancer as the form receives it."""

from simulator.rendering.words import translated
from simulator.stage.systems import systems, with_validation


def load_balancer() -> dict:
    return with_validation(translated(next(system for system in systems() if system["key"] == "load_balancer")))
