"""The one rule for what a viewer does not get to read in an object that they may see.

That is the name and the endpoints of a private recording, and the bug that a challenge grades. Everything that presents an object passes
its JSON through `discreet`. Sharing an object that is based on a private recording also needs a confirmation (consequences.py).
"""

import re
from copy import copy
from dataclasses import dataclass
from typing import Any

from django.utils.translation import gettext as _

from simulator.engine.words import N_
from simulator.runs import Mistake
from simulator.runs.access import Who, can_see
from simulator.runs.challenges.secret import hides_bug
from simulator.runs.models import Recording, Run, Scenario
from simulator.runs.owners.owned import Owned
from simulator.runs.privacy.private_sources import named_endpoints, private_recordings, recording_keys, recordings_of
from simulator.scenarios.recordings.recording import SEAL, sealed

IN_TITLES = 100
"""So many letters of a name stand in the title of a scenario that replays it (importers/logs/replay.py)."""

REPLAY_TITLE = re.compile(r"(.+), as recorded")

TOLD = ("title", "text", "watch_for", "beats", "lane_title")
"""The keys under which JSON has texts that people wrote."""

HIDDEN_BUG = "hidden"


@dataclass(frozen=True, slots=True)
class Hidden:
    """What one viewer must not read in one object."""

    names: tuple[str, ...] = ()
    endpoints: tuple[str, ...] = ()
    bug: bool = False


def discreet(value: Any, thing: Owned, who: Who) -> Any:
    """`value`, a text or JSON about `thing`, as `who` may read it."""
    hidden = hidden_from(thing, who)
    return value if hidden == Hidden() else _without(value, hidden, text=not isinstance(value, dict))


def discreet_document(thing: Owned, who: Who) -> dict[str, Any]:
    """The document of `thing` as `who` may read it, fit to be run again; Mistake (409) where that would take a hidden bug."""
    if isinstance(thing, Run):
        needs_known_bug(thing, who)
    return dict(discreet(thing.document, thing, who))


def discreet_run(run: Run, who: Who) -> Run:
    """A copy of `run` to be exported for `who`, never to be saved. The digest covers the endpoints' names, so it goes with them."""
    seen = copy(run)
    seen.document, seen.summary = discreet_document(run, who), discreet(run.summary, run, who)
    if hidden_from(run, who).endpoints:
        seen.digest, seen.summary = "", seen.summary and {name: value for name, value in seen.summary.items() if name != "digest"}
    return seen


def needs_known_bug(run: Run, who: Who) -> None:
    """Mistake (409) where the bug of `run` is kept from `who`."""
    if hides_bug(run, who):
        raise Mistake("run", N_("This would reveal the challenge's planted bug. Solve the challenge first."), status=409)


def known_scenario(thing: Owned, who: Who) -> Scenario | None:
    """The scenario that `thing` was made from, if `who` may see it. Even the key of a private one is made from its title."""
    scenario: Scenario | None = thing.scenario
    return scenario if scenario and can_see(who, scenario) else None


def hidden_from(thing: Owned, who: Who) -> Hidden:
    """What `who` must not read in `thing`; staff may read everything. Queries the database only the first time for each `thing`."""
    bug, rows = isinstance(thing, Run) and hides_bug(thing, who), recordings_of(thing)
    if who.role == "staff":
        return Hidden()
    names = hidden_names(thing, who)
    orphaned = _is_orphaned(thing, who)
    if orphaned:
        names = _replay_names(thing)
    if not orphaned and all(can_see(who, row) for row in rows):
        return Hidden(bug=bug)
    known = {one["name"] for row in rows if can_see(who, row) for one in row.listed or ()}
    endpoints = (name for name in named_endpoints(thing) if name not in known and not name.startswith(SEAL))
    return Hidden(tuple(names), tuple(endpoints), bug)


def hidden_names(thing: Owned, who: Who) -> list[str]:
    """What others call the private recordings that `thing` replays, the longest first; staff may know.

    Whoever has the same requests can branch somebody else's run, and learns no name by it.
    """
    named: list[Recording] = [] if who.role == "staff" else private_recordings(thing)
    own = {row.name for row in named if who.made(row)}
    names = {part for row in named if row.name not in own for part in (row.name, row.name[:IN_TITLES]) if part}
    return sorted(names, key=lambda name: (-len(name), name))


def _is_orphaned(thing: Owned, who: Who) -> bool:
    """Whether `thing` is somebody else's, and its recording was deleted: that must not publish what was private."""
    return not (recordings_of(thing) or who.made(thing) or getattr(thing, "builtin", False)) and bool(recording_keys(thing))


def _replay_names(thing: Owned) -> list[str]:
    title = thing.document.get("title", "")
    found = REPLAY_TITLE.match(title if isinstance(title, str) else title.get("en", ""))
    return [found[1]] if found else []


def _is_scenario_summary(name: str, value: object) -> bool:
    """Whether this is the one-line summary of a scenario. A run's summary has the same key, and holds results."""
    return name == "summary" and (isinstance(value, str) or (isinstance(value, dict) and "en" in value))


def _without(value: Any, hidden: Hidden, text: bool, key: str = "") -> Any:
    """text: whether `value` is, or is inside, a text that people wrote. key: the nearest key above it."""
    if isinstance(value, dict):
        if key in ("classes", "requests", "before", "after", "value", "values"):
            value = _anonymous_class(value, hidden)
        return {name: _without(inner, hidden, text or name in TOLD or _is_scenario_summary(name, inner), name)
                for name, inner in value.items()}
    if isinstance(value, list):
        return [_without(inner, hidden, text, key) for inner in value]
    if not isinstance(value, str):
        return value
    if hidden.bug and key == "faulty":
        return HIDDEN_BUG
    for name in hidden.names if text else ():
        value = re.sub(rf"(?<!\w){re.escape(name)}(?!\w)", _in_place, value)
    if value.isidentifier() and key not in ("label", "value", "values"):  # a state or an option, even if an endpoint is called the same
        return value
    for endpoint in sorted(hidden.endpoints, key=len, reverse=True):
        value = re.sub(rf"(?<![\w/]){re.escape(endpoint)}(?![\w/])", _alias(endpoint, hidden), value)
    return value


def _anonymous_class(row: dict[str, Any], hidden: Hidden) -> dict[str, Any]:
    """A request class, or its results, under an alias. A sealed endpoint still selects the same requests."""
    if row.get("endpoint") in hidden.endpoints:
        row = row | {"endpoint": sealed(row["endpoint"]), "name": row.get("name") or row["endpoint"]}
    return row | {"name": _alias(row["name"], hidden)} if row.get("name") in hidden.endpoints else row


def _alias(endpoint: str, hidden: Hidden) -> str:
    return f"endpoint-{hidden.endpoints.index(endpoint) + 1}"


def _in_place(found: re.Match[str]) -> str:
    words = _("a private log")
    return words if found.start() else words[:1].upper() + words[1:]
