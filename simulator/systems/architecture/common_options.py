"""The options that several kinds of component have."""

from simulator.engine.words import N_
from simulator.parts.options import quantity
from simulator.systems.architecture.names import MAX_NAME_LENGTH

MAX_INSTANCES = 1000


def name_option(default: str) -> str:
    return quantity(
        default,
        N_("Name"),
        min_length=1,
        max_length=MAX_NAME_LENGTH,
        about=N_("Any text without a comma, a vertical bar or “->”. The first instance is named <name>-0."),
    )


def instances_option(default: int = 1) -> int:
    return quantity(default, N_("Instances"), ge=1, le=MAX_INSTANCES)


def cores_option(default: int = 1) -> int:
    return quantity(default, N_("Cores"), ge=1, le=1000, about=N_("CPU cores per instance. Each core processes one call at a time."))


def price_option() -> float:
    return quantity(0.0, N_("Price"), "1/h", ge=0, le=1_000_000, about=N_("Per instance, in any currency."))


def guessed_option() -> list[str]:
    return quantity(
        [],
        N_("Guessed values"),
        max_length=20,
        only_set=True,
        about=N_("Names of the options whose values an import had to guess, such as “cores”. Results that depend on them say so."),
    )
