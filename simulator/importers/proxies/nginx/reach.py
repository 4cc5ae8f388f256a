"""Decides which settings a patch gives each route to the pool: it keeps its own choices, and otherwise follows the main route."""

from collections.abc import Mapping
from math import inf

from simulator.engine.words import N_
from simulator.importers.proxies.nginx import outline, vocabulary
from simulator.importers.proxies.nginx.options import MEANINGS, milliseconds
from simulator.importers.proxies.nginx.outline import CONDITIONS, CONNECT, TRIES, WITHIN, Pass, Value
from simulator.importers.proxies.nginx.placement import place_settings
from simulator.importers.proxies.plan import Goal, Plan
from simulator.importers.proxies.redaction import UNREADABLE
from simulator.importers.proxies.source import place_of
from simulator.scenarios.mistake import Phrase

Settings = Mapping[str, Value]

_SPREAD = {CONDITIONS, TRIES, WITHIN, CONNECT}
_RESPONSE_TIMEOUTS = {"*_read_timeout", "*_timeout"}
_UNREAD = N_(
    "Retries, timeouts and failure limits are not changed, because an included file that was not read may have settings for these "
    "routes. Use the output of nginx -T."
)
_TOO_MANY = N_("Retries, timeouts and failure limits are not changed, because the upstream has too many routes. Use the file of one site.")
_RELIED_ON = N_(
    "{place}: this route keeps its own retry settings, so changes to the strategy or to max_fails that rely on retries are left out. "
    "Let it retry like the others to allow them."
)
_NOT_RETRIED = N_("{place}: this route keeps its own retry settings, so it does not get all the retries that were simulated.")
_KEPT_TIMEOUT = N_("The response timeout stays as it is in routes that were not simulated or have their own settings.")
_ONE_LIMIT = N_("The rate limit changes only in the main route, although the simulation applied it to all requests.")


def reach_routes(plan: Plan, goal: Goal) -> None:
    """Extend the planned changes of the simulated route to the others, or withhold the patch."""
    directives = [step.directive for step in plan.steps]
    if outline.find_position(directives) is None:
        return
    routes = outline.list_passes(directives)
    own = [route for route in routes if route.role != outline.OTHER_POOL]
    simulated = next((route for route in own if route.role == outline.SIMULATED), None)
    written = [words for step in plan.steps if step.is_changed for words in step.result]
    changes = {vocabulary.key(words): tuple(words[1:]) for words in written}
    planned = {key: value for key, value in changes.items() if key in outline.DEFAULTS}
    is_lenient = _ejects_less(goal)
    if simulated is None or not all(route.is_known for route in own):
        if planned or is_lenient:
            plan.withheld = Phrase(_UNREAD if simulated else _TOO_MANY)
        return
    defaults = outline.find_defaults(directives)
    before = defaults | simulated.settings
    after = before | planned
    keys = _SPREAD if is_lenient else _SPREAD & {*planned, *[TRIES] * (CONDITIONS in planned)}
    targets = {route.position: defaults | route.settings for route in routes} | {simulated.position: after}
    others = [route for route in own if route is not simulated]
    for route in others:
        targets[route.position] |= _follow(route, targets[route.position], before, after, keys)
    by_position = dict(enumerate(sorted(own)))
    groups = [[by_position[position] for position in group if position in by_position] for group in plan.simulated]
    for route in (route for group in groups for route in group if route is not simulated):
        targets[route.position] |= _follow_timeout(route, defaults | route.settings, before, after)
    place_settings(plan, routes, targets)
    _update_siblings(plan, by_position, targets)
    # The simulation shows what happens to these.
    shown = {route.position for group in groups for route in group if targets[route.position] == targets[group[0].position]}
    follows_load = any("least_conn" in words for words in written)
    relied_on = _find_relied_on(goal, before, after, is_lenient, follows_load)
    for route in (route for route in others if route.position not in shown):
        missing = set(vocabulary.list_supported(route.module, _find_retried(after))) - _find_retried(targets[route.position])
        place = place_of(directives[route.position].file, directives[route.position].line)
        if missing & relied_on:
            plan.withheld = Phrase(_RELIED_ON, place=place)
        elif missing - _find_retried(before):
            plan.notes.append(Phrase(_NOT_RETRIED, place=place))
    if any(targets[route.position][key] != after[key] for route in others for key in _RESPONSE_TIMEOUTS & planned.keys()):
        plan.notes.append(Phrase(_KEPT_TIMEOUT))
    if others and "limit_req" in changes:
        plan.notes.append(Phrase(_ONE_LIMIT))


def _update_siblings(plan: Plan, routes: Mapping[int, Pass], targets: Mapping[int, Settings]) -> None:
    """Their directives are what is read back. The edits come from the outline."""
    defaults = outline.DEFAULTS
    for position in plan.siblings.keys() & routes.keys():
        route = routes[position]
        for key, value in targets[route.position].items():
            if value != route.settings.get(key, defaults[key]):
                plan.siblings[position].plan.set("route", route.module + key.removeprefix("*"), *value)


def _follow_timeout(route: Pass, old: Settings, before: Settings, after: Settings) -> dict[str, Value]:
    """The new response timeout of a simulated route. With other retry conditions, a shorter one could repeat more requests."""
    if route.role == outline.SHARED or set(old[CONDITIONS]) != set(before[CONDITIONS]):
        return {}
    return {key: after[key] for key in _RESPONSE_TIMEOUTS if after[key] != before[key] and _measure(old[key]) == _measure(before[key])}


def _ejects_less(goal: Goal) -> bool:
    """Whether a failing server gets more attempts than today."""
    return any(
        (new.max_fails or inf) > (old.max_fails or inf) or (new.fail_timeout_ms or 0) < (old.fail_timeout_ms or 0)
        for old, fate in zip(goal.servers, goal.fates, strict=True)
        for new in fate[:1]
    )


def _find_relied_on(goal: Goal, before: Settings, after: Settings, is_lenient: bool, follows_load: bool) -> set[str]:
    """The retries without which the pool's changes do harm. A server that fails at once has the fewest connections."""
    never_ejects = any(not server.max_fails for server in goal.servers)
    if is_lenient or (follows_load and never_ejects):
        return _find_retried(after)
    return _find_retried(after) - _find_retried(before) if follows_load else set()


def _find_retried(settings: Settings) -> set[str]:
    """The simulated failures that lead to another attempt."""
    if settings[TRIES] == ("1",) or "off" in settings[CONDITIONS]:
        return set()
    return set(settings[CONDITIONS]) & set(MEANINGS)


def _follow(route: Pass, old: Settings, before: Settings, after: Settings, keys: set[str]) -> dict[str, Value]:
    """The new settings of another route, when those of the simulated one go from `before` to `after`."""
    if route.role == outline.SHARED or "off" in old[CONDITIONS] or any(UNREADABLE in old[key] for key in _SPREAD):
        return {}
    repeats_writes = "non_idempotent" in old[CONDITIONS]
    new = dict(old)
    for key in keys & {TRIES, WITHIN}:
        is_own_choice = key in route.settings and old[key] != before[key]
        if not is_own_choice and not (repeats_writes and _measure(after[key]) > _measure(old[key])):
            new[key] = after[key]
    if CONDITIONS in keys and not repeats_writes and new[TRIES] != ("1",):
        new[CONDITIONS] = _add_conditions(route, old[CONDITIONS], before[CONDITIONS], after[CONDITIONS])
    is_covered = _find_retried(new) >= _find_retried(after) & {"timeout", "on"}  # otherwise one lost SYN would fail a request
    if CONNECT in keys and is_covered and _measure(after[CONNECT]) < _measure(old[CONNECT]):
        new[CONNECT] = after[CONNECT]
    return new


def _add_conditions(route: Pass, old: Value, before: Value, after: Value) -> Value:
    """A route that lists its conditions gets only the new ones, since it left the others out on purpose."""
    wanted = [word for word in after if word not in before or (word in MEANINGS and CONDITIONS not in route.settings)]
    added = [word for word in vocabulary.list_supported(route.module, wanted) if word not in old and word != "off"]
    return after if added and {*old, *added} == set(after) else (*old, *added)


def _measure(value: Value) -> float:
    """For comparing two times or two counts. Zero means no limit."""
    return milliseconds("".join(value)) or inf
