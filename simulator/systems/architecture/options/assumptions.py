"""What an import had to make up about a component. No stress test or fix rests on that."""

from typing import Literal

from simulator.engine.words import N_
from simulator.parts.options import Option, quantity

Assumed = Literal["", "instances", "component"]
"""instances: their number. component: that too, and either the component itself or every call that leads to it."""


def assumed_option() -> Assumed:
    """The option in which an import records it."""
    field: Assumed = quantity(
        "",
        N_("Assumed by the import"),
        only_set=True,
        labels={"": N_("Nothing"), "instances": N_("Number of instances"), "component": N_("Component")},
        about=N_("What the imported file does not show. Stress tests and fixes leave it out, until you empty this option."),
    )
    return field


def get_assumed(part: Option) -> Assumed:
    """Imports create no gateways or functions, so those lack the option."""
    assumed: Assumed = getattr(part, "assumed", "")
    return assumed
