"""Every Scenario that a person may see, in a line each. The database takes out of a document what a line needs: no document is read."""

import json
import re
from dataclasses import dataclass

from django.db.models.fields.json import KT

from simulator.runs.access import Who, visible
from simulator.runs.models import Recording, Scenario
from simulator.runs.owners.owned import Visibility
from simulator.runs.privacy.redaction import discreet
from simulator.runs.told import in_language

SENTENCE = re.compile(r".*?(?:[.!?](?=\s|$)|[。！？])", re.DOTALL)
LONGEST = 140
WANTED = {"title": "title", "summary": "summary", "text": "text", "system": "system", "place": "order",
          "faulty": "config__faulty", "replays": "config__arrivals__recording"}
"""What a line needs, and where it stands in a document."""


@dataclass(frozen=True, slots=True)
class Line:
    """A Scenario in the language in force. `about`: its summary, else the first sentence of its text; `bug`: whether a rule is missing on purpose;
    `playable`: whether the log that it replays is there; `public`: whether everybody may see it."""

    key: str
    title: str
    about: str
    system: str
    place: int
    bug: bool
    playable: bool
    builtin: bool
    mine: bool
    public: bool


def lines(who: Who) -> list[Line]:
    """Those that may be listed to `who`, the oldest first."""
    wanted = {name: KT(f"document__{place}") for name, place in WANTED.items()}
    rows = list(visible(who, Scenario.objects.defer("document").annotate(**wanted).order_by("created", "key")))
    keys = {row.replays for row in rows if row.replays}
    there = set(visible(who, Recording.objects.filter(key__in=keys)).values_list("key", flat=True)) if keys else set()
    return [Line(
        key=row.key, title=_readable(told(row.title), row, who), about=_about(row, who),
        system=row.system, place=int(row.place or 0), bug=(row.faulty or "none") != "none",
        playable=not row.replays or row.replays in there, builtin=row.builtin, mine=not row.builtin and who.made(row),
        public=row.builtin or row.visibility == Visibility.PUBLIC) for row in rows]


def texts(who: Who) -> dict[str, str]:
    """By the key of each of those Scenarios all that it tells in the language in force, for a search."""
    told_in = ("title", "text", "watch_for")
    wanted = {name: KT(f"document__{name}") for name in told_in}
    rows = Scenario.objects.defer("document").annotate(
        replays=KT(f"document__{WANTED['replays']}"), **{f"told_{name}": text for name, text in wanted.items()})
    return {row.key: " ".join(_readable(told(text), row, who) for name in told_in if (text := getattr(row, f"told_{name}")))
            for row in visible(who, rows)}


def _about(row: Scenario, who: Who) -> str:
    return _readable(told(row.summary), row, who) if row.summary else first_sentence(_readable(told(row.text or ""), row, who))


def _readable(text: str, row: Scenario, who: Who) -> str:
    """`text` as `who` may read it. Only here is a document read: that of somebody else's replay of a recording."""
    return str(discreet(text, row, who)) if row.replays and not (row.builtin or who.made(row)) else text


def told(text: str) -> str:
    """`text` of a document as the database gives it: as it is, or JSON with a text, or several, for each language."""
    if not text.startswith("{"):
        return text
    try:
        found = in_language(json.loads(text))
    except (json.JSONDecodeError, KeyError):
        return text  # somebody's own, with a brace before it
    return found if isinstance(found, str) else " ".join(found)


def first_sentence(text: str) -> str:
    """The first sentence of `text`, cut between two words where it is long."""
    found = SENTENCE.match(text)
    sentence = found.group() if found else text
    return sentence if len(sentence) <= LONGEST else f"{sentence[:LONGEST].rpartition(' ')[0] or sentence[:LONGEST]}…"
