"""What an import had to make up about a component. No verdict rests on that without a condition."""

from typing import Literal

from simulator.engine.words import N_
from simulator.parts.options import Option, quantity

Assumed = Literal["", "instances", "calls", "component"]
"""instances: their number. calls: some of the calls or routes to it. component: its instances, and either itself or every call to it."""


def assumed_option() -> Assumed:
    """The option in which an import records it."""
    return quantity(
        "",
        N_("Assumed by the import"),
        only_set=True,
        labels={"": N_("Nothing"), "instances": N_("Number of instances"), "calls": N_("Calls to it"), "component": N_("Component")},
        about=N_("What the imported file does not show. Results leave it out or state it as a condition, until you empty this option."),
    )


def get_assumed(part: Option) -> Assumed:
    """Imports create no gateways or functions, so those lack the option."""
    assumed: Assumed = getattr(part, "assumed", "")
    return assumed
