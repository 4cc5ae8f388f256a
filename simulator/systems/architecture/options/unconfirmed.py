"""Finds the components whose assumed parts make a verdict conditional."""

from collections.abc import Iterable

from simulator.systems.architecture.options.assumptions import get_assumed
from simulator.systems.architecture.options.diagram import Drawn


def list_unconfirmed(parts: Iterable[Drawn], subject: str = "") -> list[str]:
    """The components whose made-up calls or existence can change a result. subject: the component that a question is about.

    Clients and an assumed load balancer only pass on what the file states, so they matter only as the subject.
    """
    found: list[str] = []
    for part in parts:
        is_passive = part.kind in ("clients", "balancer") and part.name != subject
        if get_assumed(part) == "calls" or (get_assumed(part) == "component" and not is_passive):
            found.append(part.name)
    return found
