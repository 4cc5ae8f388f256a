"""What a user can choose in a hunt. The scenario is hunted as it is; `search.hunted` turns its nemesis on."""

from simulator.scenarios.checked import checked, loaded
from simulator.scenarios.content import Part
from simulator.studies.study import Request

SEEDS = 1000


class HuntRequest(Part):
    """model: look for histories that violate this consistency model, instead of violated invariants.

    stop_at_first: end with the first seed that has a violation.
    """

    seeds: int = SEEDS
    first_seed: int = 1
    model: str = ""
    stop_at_first: bool = False


def read_request(raw: Request) -> HuntRequest:
    """Raises Mistake, which names the first field that is wrong."""
    return checked(HuntRequest, loaded(dict(raw)))
