"""What a user can choose in the search for a fix. Everything is optional."""

from collections.abc import Mapping
from typing import Annotated

from pydantic import Field

from simulator.engine.remedy import Permission
from simulator.scenarios.checked import checked, loaded
from simulator.scenarios.document import MAX_SEED
from simulator.studies.stress.request import MAX_SEEDS, SHARED, Conditions, StressRequest

SEARCH_SEEDS = 20
"""The seeds that the search may use. They follow those that any table can have."""


class FixRequest(Conditions):
    """tests: those to pass. The other tests of the suite must not get worse. seeds: how many confirm a fix.

    locks: what must stay as it is: kinds of remedy such as "timeouts", or options by their dotted path.
    allow: what a fix may do although it can break an application.
    """

    first_seed: int = Field(1, ge=0, le=MAX_SEED - MAX_SEEDS - SEARCH_SEEDS - 1)
    locks: list[Annotated[str, Field(min_length=1, max_length=200)]] = Field(default_factory=list, max_length=100)
    allow: list[Permission] = Field(default_factory=list, max_length=10)

    def as_stress(self) -> StressRequest:
        """The stress test whose tests the fix has to pass."""
        return StressRequest(**{name: getattr(self, name) for name in SHARED if name in self.model_fields_set})


def read_request(raw: Mapping[str, object]) -> FixRequest:
    """Raises Mistake, which names the first field that is wrong."""
    return checked(FixRequest, loaded(dict(raw)))


def list_seeds(request: FixRequest, confirming: int, searching: int = 2) -> dict[str, list[int]]:
    """The seeds of each phase. The one after the table's possible seeds is that of the stress test's setup."""
    screen = request.first_seed + MAX_SEEDS + 1
    return {
        "screen": [screen],
        "search": [*range(screen + 1, screen + 1 + searching)],
        "confirm": [*range(request.first_seed, request.first_seed + confirming)],
    }
