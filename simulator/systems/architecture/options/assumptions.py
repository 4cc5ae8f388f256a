"""What an import had to make up about a component. No verdict rests on that without a condition."""

from collections.abc import Iterable
from typing import TYPE_CHECKING, Literal

from simulator.engine.words import N_
from simulator.parts.options import Option, quantity

if TYPE_CHECKING:
    from simulator.systems.architecture.options.diagram import Drawn

Assumed = Literal["", "instances", "calls", "component"]
"""instances: their number. calls: some of the calls or routes to it. component: its instances, and either itself or every call to it."""


def assumed_option() -> Assumed:
    """The option in which an import records it."""
    field: Assumed = quantity(
        "",
        N_("Assumed by the import"),
        only_set=True,
        labels={"": N_("Nothing"), "instances": N_("Number of instances"), "calls": N_("Calls to it"), "component": N_("Component")},
        about=N_("What the imported file does not show. Results leave it out or state it as a condition, until you empty this option."),
    )
    return field


def get_assumed(part: Option) -> Assumed:
    """Imports create no gateways or functions, so those lack the option."""
    assumed: Assumed = getattr(part, "assumed", "")
    return assumed


def list_unconfirmed(parts: Iterable["Drawn"], subject: str = "") -> list[str]:
    """The components whose made-up calls or existence can change a result. subject: the component that a question is about.

    Clients and an assumed load balancer only pass on what the file states, so they matter only as the subject.
    """
    found: list[str] = []
    for part in parts:
        is_passive = part.kind in ("clients", "balancer") and part.name != subject
        if get_assumed(part) == "calls" or (get_assumed(part) == "component" and not is_passive):
            found.append(part.name)
    return found
