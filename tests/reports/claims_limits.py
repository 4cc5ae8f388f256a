"""Checks a run's warnings about its limits: one that is nearly used up, and one that is unknown."""

import re

from tests.reports.claims_queues import _mean
from tests.reports.claims_text import PLACES, Shown, require
from tests.reports.claims_trace import Trace

SHARE = f"({PLACES['P']})"
NEARLY_FULL = re.compile(rf"At {SHARE} utilisation of (.+?), latency is sensitive .* means {SHARE}, 5 % less {SHARE}\.")
UNKNOWN = re.compile(
    r"This rests on an unknown limit: the (threads|cores|connection pool) (?:of|from) (\S+?)(?: to (\S+))?\. .*? least (\d+)"
)
BOUNDS = {"threads": "min_threads", "cores": "min_cores", "connection pool": "min_pool_size"}


def check_warning(trace: Trace, text: str) -> None:
    """Other warnings are about the inputs of a run, which its trace does not show."""
    if found := NEARLY_FULL.fullmatch(text):
        now, more, less = map(Shown.read, found.group(1, 3, 4))
        require(more.within(1.05 * now.low, 1.05 * now.high) and less.within(0.95 * now.low, 0.95 * now.high), "that is not 5 %")
        name = found[2].removeprefix("the cores of ")
        if name != found[2] and not trace.actions and now.value < 0.95:  # otherwise it may be that of the last quarter
            actual = _mean(trace, "utilisation")[list(trace.parts).index(name)]
            require(now.fits(actual, 0.02), f"its mean utilisation is {actual:.2%}")
    elif found := UNKNOWN.match(text):
        resource, name, target, bound = found.groups()
        config = trace.document.options
        owners = {(part.name, None): part for part in config.parts} | {(link.source, link.target): link for link in config.links}
        require(getattr(owners.get((name, target)), BOUNDS[resource], None) == int(bound), "the diagram has no such lower bound")
