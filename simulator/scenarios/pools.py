"""What the scenario of a proxy's busiest pool keeps of the rest of the configuration."""

from typing import Annotated, Literal

from pydantic import Field

from simulator.scenarios.content import Part, UncheckedJson
from simulator.scenarios.proxy_origin import Word

MAX_POOLS = 1000
MAX_CAUSE = 1000


class Skipped(Part):
    """A pool that is not simulated. name, cause: only for the owner, like the other names. cause: why it is not, unless it is unused."""

    reason: Literal["unused", "unread", "no_servers"]
    name: Word | None = None
    cause: str | None = Field(default=None, max_length=MAX_CAUSE)


class Pools(Part):
    """others: a whole scenario for each further pool in use, most traffic first. Each is checked when it is used.

    requests: the logged requests of this pool and then of the others. Empty without a log.
    """

    others: list[dict[str, UncheckedJson]] = Field(default_factory=list, max_length=MAX_POOLS - 1)
    requests: list[Annotated[int, Field(ge=0)]] = Field(default_factory=list, max_length=MAX_POOLS)
    skipped: list[Skipped] = Field(default_factory=list, max_length=MAX_POOLS)
