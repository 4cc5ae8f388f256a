"""Redaction of objects that a viewer may see only in part.

It hides the name and endpoints of a private recording, every hash that could confirm a guess of them or of a server's address, the names
in a proxy's configuration, and the bug that a challenge grades. Every JSON representation of an object passes through this module.
Sharing an object based on a private recording also needs a confirmation (confirmations.py).
"""

import re
from copy import copy
from dataclasses import dataclass
from typing import TypeVar, cast

from django.utils.crypto import salted_hmac
from django.utils.translation import gettext as _

from simulator.challenges.hidden_bug import HIDDEN_BUG, WOULD_REVEAL
from simulator.runs import Mistake
from simulator.runs.access import Who, can_see
from simulator.runs.challenges.secret import hides_bug
from simulator.runs.models import Run, Scenario
from simulator.runs.owners.owned import Owned, Visibility
from simulator.runs.privacy.private_sources import named_endpoints, recording_keys, recordings_of, server_hashes
from simulator.runs.privacy.proxy_names import hides_names
from simulator.runs.program_runs.storage import is_recorded
from simulator.scenarios.proxy_names import anonymise, list_aliases
from simulator.scenarios.proxy_words import Aliases, apply_aliases

Value = TypeVar("Value")

IN_TITLES = 100
"""The number of characters of a recording's name used in the title of its replay scenario (importers/logs/replay.py)."""

REPLAY_TITLE = re.compile(r"(.+)(?:: traffic replay|: keep-alive policies|, as recorded|, and how long to keep what is idle)")
"""The English titles of such scenarios (replay.json, functions.json), in their current form and as earlier releases stored them."""

TEXT_KEYS = ("title", "text", "watch_for", "beats", "lane_title", "lane_label")
"""The JSON keys that hold user-written text."""

ALIAS = re.compile(r"endpoint-\d+")
"""An endpoint of a redacted export. It keeps its name when the imported run is shared again."""


@dataclass(frozen=True, slots=True)
class Hidden:
    """The data to hide from one viewer in one object. `recordings` are keys, which are hashes over a log's endpoints too."""

    names: tuple[str, ...] = ()
    endpoints: tuple[str, ...] = ()
    bug: bool = False
    recordings: tuple[str, ...] = ()
    server_hashes: tuple[str, ...] = ()
    proxy_names: bool = False
    proxy_words: Aliases = ()

    @property
    def has_log(self) -> bool:
        """Whether a part of a log is hidden. The run's digest covers it, and could be recomputed for a guess."""
        return bool(self.endpoints or self.recordings)

    def alias(self, endpoint: str) -> str:
        """The name under which the viewer sees `endpoint`."""
        return f"endpoint-{self.endpoints.index(endpoint) + 1}" if endpoint in self.endpoints else endpoint


def redact(value: Value, item: Owned, who: Who) -> Value:
    """Redact `value`, a text or JSON about `item`, for `who`."""
    hidden = hidden_from(item, who)
    if hidden == Hidden():
        return value
    redacted = _redacted(value, hidden, text=not isinstance(value, dict))
    return cast(Value, apply_aliases(redacted, hidden.proxy_words))


def redacted_document(item: Owned, who: Who) -> dict[str, object]:
    """The redacted document of `item`, still valid. Raises Mistake (409) if running it needs a hidden bug."""
    if isinstance(item, Run):
        needs_known_bug(item, who)
    return dict(redact(item.document, item, who))


def redacted_run(run: Run, who: Who) -> Run:
    """A redacted copy of `run` for export; never save it. The digest covers endpoint names, so it is removed with them."""
    seen = copy(run)
    seen.document, seen.summary = redacted_document(run, who), redact(run.summary, run, who)
    if hidden_from(run, who).has_log:
        seen.digest, seen.summary = "", seen.summary and {name: value for name, value in seen.summary.items() if name != "digest"}
    return seen


def needs_known_bug(run: Run, who: Who) -> None:
    """Raise Mistake (409) if the bug of `run` is hidden from `who`."""
    if hides_bug(run, who):
        raise Mistake("run", WOULD_REVEAL, status=409)


def known_scenario(item: Owned, who: Who) -> Scenario | None:
    """The scenario that `item` was created from, if `who` may see it. Even the key of a private scenario reveals its title."""
    scenario: Scenario | None = item.scenario
    return scenario if scenario and can_see(who, scenario) else None


def hidden_from(item: Owned, who: Who) -> Hidden:
    """The data in `item` to hide from `who`. Staff see everything. Only the first call for each `item` queries the database."""
    bug, rows = isinstance(item, Run) and hides_bug(item, who), recordings_of(item)
    if who.role == "staff":
        return Hidden()
    orphaned = _is_orphaned(item, who)
    names = _hidden_names(item, who) | (_replay_names(item) if orphaned else set())
    is_importer = not orphaned and {row.key for row in rows} == {row.key for row in rows if who.made(row)}
    hashes = () if is_importer else tuple(server_hashes(item))  # sharing a log does not share its addresses
    is_anonymous = hides_names(item, who)
    words = list_aliases(item.document) if is_anonymous else ()
    if not orphaned and all(can_see(who, row) for row in rows):
        return Hidden(bug=bug, server_hashes=hashes, proxy_names=is_anonymous, proxy_words=words)
    known = {endpoint["name"] for row in rows if can_see(who, row) for endpoint in row.listed or ()}
    endpoints = (name for name in named_endpoints(item) if name not in known and not ALIAS.fullmatch(name))
    recordings = [key for key in recording_keys(item) if not any(row.key == key and can_see(who, row) for row in rows)]
    longest_first = sorted(names, key=lambda name: (-len(name), name))
    return Hidden(tuple(longest_first), tuple(endpoints), bug, tuple(recordings), hashes, is_anonymous, words)


def _hidden_names(item: Owned, who: Who) -> set[str]:
    """Other users' names for the private recordings that `item` replays.

    A user with the same requests can branch another user's run, but does not learn its recording's name.
    """
    named = [row for row in recordings_of(item) if row.visibility == Visibility.PRIVATE]
    own = {row.name for row in named if who.made(row)}
    return {part for row in named if row.name not in own for part in (row.name, row.name[:IN_TITLES]) if part}


def _is_orphaned(item: Owned, who: Who) -> bool:
    """Whether `item` belongs to another user and one of its recordings was deleted. Deletion must not reveal private data."""
    if isinstance(item, Run) and is_recorded(item):  # a program's recording is part of its run, and no log
        return False
    if who.made(item) or getattr(item, "builtin", False):
        return False
    return not {row.key for row in recordings_of(item)}.issuperset(recording_keys(item))


def _replay_names(item: Owned) -> set[str]:
    titles = (pool.get("title") for pool in (item.document, *item.document.get("pools", {}).get("others", ())))
    in_english = (title.get("en") if isinstance(title, dict) else title for title in titles)
    return {found[1] for title in in_english if (found := REPLAY_TITLE.match(str(title)))}


def _is_scenario_summary(name: str, value: object) -> bool:
    """Whether this is the one-line summary of a scenario. A run's summary has the same key, and holds results."""
    return name == "summary" and (isinstance(value, str) or (isinstance(value, dict) and "en" in value))


def _redacted(value: object, hidden: Hidden, text: bool, key: str = "") -> object:
    """Redact recursively. `text`: whether `value` is, or is inside, user-written text. `key`: the nearest enclosing key."""
    if isinstance(value, dict):
        if hidden.proxy_names:
            value = anonymise(value)
        if key in ("classes", "requests", "before", "after", "value", "values"):
            value = _anonymous_class(value, hidden)
        return {
            name: _redacted(inner, hidden, text or name in TEXT_KEYS or _is_scenario_summary(name, inner), name)
            for name, inner in value.items()
        }
    if isinstance(value, list):
        return [_redacted(inner, hidden, text, key) for inner in value]
    if not isinstance(value, str):
        return value
    if hidden.bug and key == "faulty":
        return HIDDEN_BUG
    if hidden.has_log and key == "digest":
        return _salted(value)
    for recording in hidden.recordings:
        value = value.replace(recording, _salted(recording))
    for hashes in hidden.server_hashes:
        value = value.replace(hashes, "")
    for name in hidden.names if text else ():
        value = re.sub(rf"(?<!\w){re.escape(name)}(?!\w)", _placeholder, value)
    if value.isidentifier() and key not in ("label", "value", "values"):  # a state or an option, even if an endpoint has the same name
        return value
    for endpoint in sorted(hidden.endpoints, key=len, reverse=True):
        value = re.sub(rf"(?<![\w/]){re.escape(endpoint)}(?![\w/])", hidden.alias(endpoint), value)
    return value


def _anonymous_class(row: dict[str, object], hidden: Hidden) -> dict[str, object]:
    """A request class, or its results, under an alias."""
    names = {field: row.get(field) for field in ("name", "endpoint")}
    return row | {field: hidden.alias(name) for field, name in names.items() if isinstance(name, str)}


def _salted(digest: str) -> str:
    """As many hex digits, which are equal for equal digests but which only this server can compute."""
    return salted_hmac("distviz.redaction", digest, algorithm="sha256").hexdigest()[: len(digest)]


def _placeholder(found: re.Match[str]) -> str:
    words = _("a private log")
    return words if found.start() else words[:1].upper() + words[1:]
