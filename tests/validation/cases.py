"""The cases. `REPLAYS` are simulated with the true arrivals and work; `FAMILIES` are predicted from an access log."""

from tests.validation.definitions.families import BLIND_FAMILIES, KNOWN_FAMILIES
from tests.validation.definitions.families import Family as Family
from tests.validation.definitions.first_series import FIRST_SERIES
from tests.validation.definitions.second_series import SECOND_SERIES
from tests.validation.definitions.third_series import THIRD_SERIES

SERIES = {"first": FIRST_SERIES, "second": SECOND_SERIES, "third": THIRD_SERIES}
REPLAYS = FIRST_SERIES + SECOND_SERIES + THIRD_SERIES
FAMILIES = KNOWN_FAMILIES + BLIND_FAMILIES
SETUPS = {setup.name: setup for setup in (*(setup for each in FAMILIES for setup in each.setups), *REPLAYS)}
LOGGED = frozenset(each.today.name for each in FAMILIES)
"""The setups whose access log is kept."""
