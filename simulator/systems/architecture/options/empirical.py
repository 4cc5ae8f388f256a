"""Empirical times and call counts, as the trace importer writes them.

A sample is one traced request to an endpoint. All steps of a call use the same sample, and a call step says which samples of its callee
belong to each of its own. So a request keeps the correlation between its steps that independent distributions would lose.
"""

from typing import Annotated, Literal

from pydantic import AfterValidator, Field

from simulator.engine.words import N_
from simulator.parts.load.options import BoundedPareto, DeterministicService, Erlang, Exponential, Hyperexponential, RecordedService
from simulator.parts.options import Option, quantity

MAX_TEXT_LENGTH, MAX_COUNT, MAX_SAMPLE = 200_000, 100_000, 1_000_000
MAX_REQUEST_SAMPLES = 1000
_LONGEST_MS = 86_400_000


def numbers(text: str) -> list[float]:
    """The numbers of a list of samples. It is stored as text, so that forms and experiments see one option and not thousands."""
    try:
        return list(map(float, text.split()))
    except ValueError:
        return [-1.0]


def _check_times(text: str) -> str:
    times = numbers(text)
    if not all(0 <= time <= _LONGEST_MS for time in times) or sum(times) < 1e-6:
        raise ValueError(N_("Samples must be times in ms, separated by spaces. None may be negative, and at least one must be positive."))
    return text


def _check_counts(text: str) -> str:
    if not all(0 <= count <= MAX_COUNT and count.is_integer() for count in numbers(text)):
        raise ValueError(N_("Calls per sample must be whole numbers from 0 to 100,000, separated by spaces."))
    return text.strip()


Counts = Annotated[str, AfterValidator(_check_counts)]


class Empirical(Option, title=N_("Empirical")):
    __doc__ = N_("Measured times. All steps of one call use the sample at the same position, so they stay correlated.")

    law: Literal["empirical"] = "empirical"
    mean_ms: float = quantity(1.0, N_("Mean time"), "ms", ge=0.000_1, le=_LONGEST_MS, about=N_("The samples are scaled to this mean."))
    samples: Annotated[str, AfterValidator(_check_times)] = quantity(
        "1", N_("Samples"), max_length=MAX_TEXT_LENGTH, about=N_("Times in ms, separated by spaces.")
    )


Time = Annotated[
    Exponential | DeterministicService | Erlang | Hyperexponential | BoundedPareto | RecordedService | Empirical, Field(discriminator="law")
]
"""The distribution of a duration within a call."""


def first_sample() -> int:
    """The option with which a caller selects its callee's samples."""
    return quantity(
        0,
        N_("First sample"),
        ge=0,
        le=MAX_SAMPLE,
        only_set=True,
        about=N_("Position of the first of the callee's samples that these calls use."),
    )
