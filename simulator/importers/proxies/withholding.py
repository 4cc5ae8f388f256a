"""The rules by which the writers of several proxies withhold a patch, or all lines."""

from simulator.engine.words import N_
from simulator.importers.proxies.plan import Goal, Plan
from simulator.importers.proxies.source import place_of
from simulator.scenarios.mistake import Phrase

_NO_PATH = N_(
    "No HTTP health check is added without a path that your servers answer with 2xx. "
    "Set the scenario's option health.path to one, such as /healthz."
)
_NO_HOST = N_(
    "No HTTP health check is added, because the file names no Host to send. If your servers answer a path with 2xx for any Host, "
    "set the scenario's option health.path to it."
)
_UNKNOWN_CHECK = N_("No health check is added, because it would not reach the servers as requests do ({place}). Write one by hand.")
_UNREAD = N_("No setting is changed, because a definition was not read ({place}). Paste it into this file.")
_OTHER_ROUTE = N_("No route is changed, because another one to these servers has different settings ({place}). Give both the same.")
_DISCOVERED = N_("No server is added or removed, because the file does not list them. Change their number where they are registered.")


def withhold(plan: Plan, sentence: str, **values: object) -> None:
    """Refuse a patch. Lines that the user copies by hand are still shown."""
    if plan.is_patch and not plan.withheld:
        plan.withheld = Phrase(sentence, **values)


def refuse(plan: Plan, sentence: str) -> None:
    """Refuse a patch, and also the lines to copy by hand, because they can break a working site."""
    withhold(plan, sentence)
    plan.refused = plan.refused or Phrase(sentence)


def withhold_if_reported(plan: Plan, reason: str, sentence: str, directive: str = "") -> None:
    """Refuse a patch if the report has this reason, for `directive` if one is given. The sentence gets the finding's place."""
    for found in plan.findings:
        if found.reason == reason and found.lines and directive in ("", found.directive):
            withhold(plan, sentence, place=place_of(found.file, found.lines[0]))


def choose_check_path(plan: Plan, goal: Goal) -> str:
    """The path of a new HTTP health check. A wrong one takes every server out, so it has to be known."""
    require_reachable_check(plan)
    if not goal.wanted.health.path:
        refuse(plan, _NO_PATH if plan.host else _NO_HOST)
    return goal.wanted.health.path or "/"


def require_reachable_check(plan: Plan) -> None:
    """Call it for a new health check that does more than connect."""
    withhold_if_reported(plan, "unknown_check", _UNKNOWN_CHECK)


def require_definitions(plan: Plan, reason: str) -> None:
    """Call it last. What was not read may already have the new settings, or conflict with them."""
    if any(step.is_changed for step in plan.steps):
        withhold_if_reported(plan, reason, _UNREAD)


def require_equal_routes(plan: Plan, reason: str = "other_route") -> None:
    """Call it if a route's settings change. reason: that of the routes whose requests were simulated with those settings."""
    withhold_if_reported(plan, reason, _OTHER_ROUTE)


def require_listed_servers(plan: Plan, goal: Goal) -> None:
    """Servers that are discovered at run time cannot be changed in the file."""
    if not plan.find("server", "endpoint") and any(len(fate) != 1 for fate in goal.fates):
        withhold(plan, _DISCOVERED)
