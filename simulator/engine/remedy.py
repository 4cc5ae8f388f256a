"""The changes that a system offers against its failures. Advice, recovery maps and the search for a fix all choose from them."""

from dataclasses import dataclass
from typing import Literal

from simulator.engine.clock import MS, text_s
from simulator.engine.suspect import Suspect

Permission = Literal["unsafe_retries", "no_affinity", "short_timeouts", "recent_version"]
"""What a fix may do only if the user allows it: repeat requests that are not idempotent, drop client affinity, shorten the response
timeout of a real site, or use directives that common releases of the proxy lack."""

AFFINITY_FAMILY = "Client affinity"
"""That of the strategies which only "no_affinity" may replace."""
SERVERS = "servers"
"""The kind of the remedies that add capacity."""


@dataclass(frozen=True, slots=True)
class Remedy(Suspect):
    """A change that an operator can make. Its values depend on what was measured, not on other remedies, so remedies can be combined.

    kind: what a user can lock, such as "timeouts". setting: remedies with the same one are alternatives; by default the key.
    title: names the change in a fix, such as "Turn retries off"; by default the phrase. It may have the same placeholders.
    companions: keys of remedies without which it may have no effect. It is tried both alone and together with them.
    needs: the permission that it requires. added: how many servers or instances it adds, if its kind is SERVERS.
    """

    kind: str = ""
    setting: str = ""
    title: str = ""
    companions: tuple[str, ...] = ()
    needs: Permission | None = None
    added: int = 0


def name_time(ms: float) -> dict[str, str]:
    """The values of a phrase with the placeholder {time}."""
    return {"time": text_s(round(ms * MS))}
