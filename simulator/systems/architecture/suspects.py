"""The mechanisms of an architecture that may cause a run's problem. Each is changed on all components or links that have it."""

from collections.abc import Iterator

from simulator.engine.suspect import Suspect
from simulator.engine.words import N_
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.remedies.draft import Draft
from simulator.systems.architecture.remedies.menu import list_remedies

ORDER = (
    "no_retries",
    "no_liveness_probe",
    "no_readiness_probe",
    "no_warm_up",
    "more_instances",
    "no_autoscaler",
    "no_pinning",
    "link_timeout",
    "single_flight",
)
"""The usual causes come first, because the number of runs is limited."""


def list_suspects(config: Config) -> Iterator[Suspect]:
    """Remedies, and cold instances: they can be a cause, although no operator can switch them off."""
    draft = Draft(config)
    cold = {part.name: {"warm_up": None} for part in draft.services if part.warm_up}
    changes = [*list_remedies(config), *draft.offer("no_warm_up", "", N_("Without cold instances"), cold)]
    by_key = {change.key: change for change in changes}
    for change in (by_key[key] for key in ORDER if key in by_key):
        values = {name: value for name, value in change.values.items() if f"{{{name}}}" in change.phrase}
        yield Suspect(change.key, change.phrase, change.config, values)
