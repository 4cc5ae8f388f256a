"""The warnings on how a log was split into pools. They are shown to people who may not see the files, so they have no names."""

from collections.abc import Iterable

from simulator.engine.words import N_
from simulator.importers.logs.destinations import Destinations
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.recordings.placement import Routing, Rule

_OTHERS = N_("Requests that were left out because they did not go to the chosen upstream: {count:,}.")
OWN_RESPONSES = N_("Requests that were left out because the proxy answered them itself: {count:,}.")
UNDECIDED = N_("Requests that were left out because neither the configuration nor the log shows their pool: {count:,}.")
ASSUMED = N_("Requests that are replayed although the proxy may have answered them itself or sent them elsewhere: {count:,}.")
_OPEN_ROUTE = N_("Requests that count for the pool's most general route because their own is not known: {count:,}.")
OVERRULED = N_(
    "Requests that the log shows on this pool although the configuration routes them elsewhere: {count:,}. The log was followed. "
    "Check that both are from the same time."
)
_RULES = N_("Routing rules that are not evaluated: {rules}.")
_ADD_FIELDS = N_("For a log that shows the pool of every request, add: {fields}")
UNROUTED = N_("No request of the log matches a route of the configuration, so all are replayed on this pool.")
_NOT_SHOWN = N_(
    "The log does not show which pool got {count:,} of its requests. Add this to the proxy's log: {fields}. "
    "Or choose the pool that the log is of (--upstream)."
)
_NO_REQUESTS = N_("The log has no request for the chosen upstream. Requests for other pools: {count:,}.")
_NO_POOL = N_("No request of the log went to a pool of the configuration. If the log is of one pool, choose it (--upstream).")
_RULES_LISTED = 5


def list_pool_warnings(destinations: Destinations, pool: str, routing: Routing) -> list[Phrase]:
    """Those for the recording of one pool."""
    counts = destinations.pools[pool]
    numbers = {
        _OTHERS: destinations.others,
        OWN_RESPONSES: destinations.answered,
        UNDECIDED: destinations.undecided,
        ASSUMED: counts.assumed,
        _OPEN_ROUTE: counts.open_route if routing.has_routes(pool) else 0,
        OVERRULED: counts.overruled,
    }
    warnings = [Phrase(sentence, count=count) for sentence, count in numbers.items() if count]
    if counts.unevaluated:
        warnings.append(Phrase(_RULES, rules=_list_rules(counts.unevaluated)))
    if counts.undecided or counts.assumed:
        warnings.append(Phrase(_ADD_FIELDS, fields=routing.log_fields))
    return warnings


def explain_no_pool(destinations: Destinations, routing: Routing) -> Mistake:
    """The error for a log of which no wanted pool can be replayed."""
    if any(counts.undecided for counts in destinations.pools.values()):
        return Mistake("upstream", Phrase(_NOT_SHOWN, count=destinations.undecided, fields=routing.log_fields))
    return Mistake("upstream", Phrase(_NO_REQUESTS, count=destinations.others) if destinations.others else Phrase(_NO_POOL))


def _list_rules(rules: Iterable[Rule]) -> str:
    keywords = list(dict.fromkeys(keyword for keyword, _file, _line in rules))
    return ", ".join(keywords[:_RULES_LISTED] + ["…"] * (len(keywords) > _RULES_LISTED))
