"""The options in which an import from traces records what it knows about a limit. They do not affect a run."""

from simulator.engine.words import N_
from simulator.parts.options import quantity


def inferred_option() -> list[str]:
    """The option that lists the limits which an import inferred from queueing."""
    return quantity(
        [],
        N_("Inferred values"),
        max_length=20,
        only_set=True,
        about=N_("Names of the options whose values an import inferred from queueing in the traces, such as “threads”."),
    )


def lower_bound_option(title: str, when: str) -> int | None:
    """The option that marks a limit as unknown."""
    return quantity(
        None,
        title,
        when=when,
        ge=1,
        le=100_000,
        only_set=True,
        about=N_("The real limit is unknown, but the traces show that it is at least this. Results that depend on it say so."),
    )


def min_cores_option() -> int | None:
    """The lower bound of cores, which counts while they are guessed."""
    return lower_bound_option(N_("Lower bound of cores"), "guessed")


def min_total_cores_option() -> int | None:
    """The same for instances that may run on one machine."""
    return lower_bound_option(N_("Lower bound of the cores that the instances share"), "guessed")


def processes_option(limit: str) -> int | None:
    """The option that keeps a `limit` recognisable which was given for each of an instance's processes."""
    return quantity(
        None,
        N_("Traced processes"),
        when=limit,
        ge=2,
        le=100_000,
        only_set=True,
        about=N_("The worker processes of an instance, if the limit was given for each of them."),
    )


def speed_bound_option(title: str) -> float | None:
    """One end of the range of a guessed speed."""
    return quantity(
        None,
        title,
        when="guessed",
        ge=0.001,
        le=1000,
        only_set=True,
        about=N_("Spans do not show all CPU time. While the speed is guessed, questions also try this multiple of it."),
    )
