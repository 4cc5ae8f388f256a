"""The options that several kinds of component have."""

from simulator.engine.words import N_
from simulator.parts.options import quantity
from simulator.systems.architecture.options.names import MAX_NAME_LENGTH

MAX_INSTANCES = 1000


def name_option(default: str) -> str:
    """The option for a component's name."""
    return quantity(
        default,
        N_("Name"),
        min_length=1,
        max_length=MAX_NAME_LENGTH,
        about=N_("Any text without a comma, a vertical bar or “->”. The first instance is named <name>-0."),
    )


def instances_option(default: int = 1) -> int:
    """The option for the number of instances."""
    return quantity(default, N_("Instances"), ge=1, le=MAX_INSTANCES)


def cores_option(default: int = 1) -> int:
    """The option for the cores of one instance."""
    return quantity(default, N_("Cores"), ge=1, le=1000, about=N_("CPU cores per instance. Each core processes one call at a time."))


def time_slice_option() -> float | None:
    """The option that makes calls share the cores."""
    return quantity(
        None,
        N_("Time slice"),
        "ms",
        ge=0.01,
        le=60_000,
        only_set=True,
        about=N_("Calls take turns on the cores for this long, as threads and processes do. Empty: work runs to its end, in FIFO order."),
    )


def price_option() -> float:
    """The option for the hourly price of one instance."""
    return quantity(0.0, N_("Price"), "1/h", ge=0, le=1_000_000, about=N_("Per instance, in any currency."))


def guessed_option() -> list[str]:
    """The option that lists the values which an import had to guess."""
    return quantity(
        [],
        N_("Guessed values"),
        max_length=20,
        only_set=True,
        about=N_("Names of the options whose values an import had to guess, such as “cores”. Results that depend on them say so."),
    )
