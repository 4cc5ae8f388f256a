"""What reports say about the limits of an architecture: those that are unknown or inferred."""

from collections.abc import Mapping, Sequence
from functools import reduce

from simulator.engine.words import N_
from simulator.reports.sentences import listed
from simulator.reports.units import number
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Phrase
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.options import unknown_limits as traced
from simulator.systems.architecture.options.unknown_limits import Limit

MAX_NAMED = 3


def limit_name(limit: Limit) -> Phrase:
    """Such as "the threads of orders"."""
    return Phrase(traced.NAMES[limit.option], name=limit.name, target=limit.target)


def grouped(names: Mapping[str, Sequence[str]]) -> Phrase:
    """Each template with its first few names, one after the other."""
    groups = [Phrase(template, names=name_some(members)) for template, members in names.items()]
    return reduce(lambda first, second: Phrase(N_("{first}; {second}"), first=first, second=second), groups)


def name_some(names: Sequence[str]) -> str:
    """The first few, and the number of the others."""
    more = Phrase(N_("{count} more"), count=len(names) - MAX_NAMED)
    return listed([*names[:MAX_NAMED], more] if names[MAX_NAMED:] else names)


def is_unrecorded(document: ScenarioDocument) -> bool:
    """Whether it was imported from traces by a release that did not look for limits."""
    config, calibration = document.options, document.calibration
    is_examined = bool(calibration and calibration.limits_examined)
    return isinstance(config, Config) and traced.has_unrecorded_limits(config, bool(calibration), is_examined)


def unrecorded_warning(document: ScenarioDocument) -> Phrase | None:
    """See `is_unrecorded`."""
    return Phrase(traced.UNRECORDED) if is_unrecorded(document) else None


def inferred_assumption(config: Config) -> Phrase | None:
    """A clause that names the limits which count as known although nobody stated them."""
    names = [
        Phrase(N_("{limit} ({value})"), limit=limit_name(limit), value=number(limit.value)) for limit in traced.inferred_limits(config)
    ]
    return Phrase(N_("limits inferred from queueing in the traces: {limits}"), limits=name_some(names)) if names else None
