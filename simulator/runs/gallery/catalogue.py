"""Lists scenarios, one line each. The database extracts the few fields that a line needs, so no document is parsed."""

import json
import re
from dataclasses import dataclass

from django.db.models.fields.json import KT

from simulator.rendering.told import in_language
from simulator.runs.access import Who, visible
from simulator.runs.models import Recording, Scenario
from simulator.runs.owners.owned import Visibility
from simulator.runs.privacy.redaction import redact
from simulator.scenarios.library import builtin

SENTENCE = re.compile(r".*?(?:[.!?](?=\s|$)|[。！？])", re.DOTALL)
LONGEST = 140
SEARCHED = ("title", "text", "watch_for")
FIELDS = {
    "title": "title",
    "summary": "summary",
    "text": "text",
    "system": "system",
    "place": "order",
    "faulty": "config__faulty",
    "replays": "config__arrivals__recording",
}
"""The fields of a line and their paths in the document."""


@dataclass(frozen=True, slots=True)
class Line:
    """A scenario in the current language.

    `about` is its summary, or else the first sentence of its text. `bug`: whether it has a planted bug. `playable`: false if its recording
    is missing. `public`: whether everyone may see it.
    """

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
    """The scenarios that `who` may list, oldest first."""
    extracted = {name: KT(f"document__{place}") for name, place in FIELDS.items()}
    rows = list(visible(who, Scenario.objects.defer("document").annotate(**extracted).order_by("created", "key")))
    keys = {row.replays for row in rows if row.replays}
    available = set(visible(who, Recording.objects.filter(key__in=keys)).values_list("key", flat=True)) if keys else set()
    return _lines(rows, available, who)


def builtin_lines() -> list[Line]:
    """The lines of the built-in scenarios, without a database."""
    rows = []
    for key, document in builtin().items():
        row = Scenario(key=key, builtin=True)
        raw = document.document()
        for name, place in FIELDS.items():
            setattr(row, name, _extracted(raw, place))
        rows.append(row)
    return _lines(rows, set(), Who())


def builtin_text(key: str) -> str:
    """What `texts` has for a built-in scenario, without a database."""
    raw = builtin()[key].document()
    return " ".join(_localized(text) for name in SEARCHED if (text := _extracted(raw, name)))


def _extracted(value: object, place: str) -> str | None:
    """What `KT` reads from a stored document."""
    for name in place.split("__"):
        value = value.get(name) if isinstance(value, dict) else None
    return value if value is None or isinstance(value, str) else json.dumps(value)


def _lines(rows: list[Scenario], available: set[str], who: Who) -> list[Line]:
    return [
        Line(
            key=row.key,
            title=_redacted(_localized(row.title), row, who),
            about=_about(row, who),
            system=row.system,
            place=int(row.place or 0),
            bug=(row.faulty or "none") != "none",
            playable=not row.replays or row.replays in available,
            builtin=row.builtin,
            mine=not row.builtin and who.made(row),
            public=row.builtin or row.visibility == Visibility.PUBLIC,
        )
        for row in rows
    ]


def texts(who: Who) -> dict[str, str]:
    """The searchable text of each of those scenarios in the current language, by key."""
    extracted = {name: KT(f"document__{name}") for name in SEARCHED}
    rows = Scenario.objects.defer("document").annotate(
        replays=KT(f"document__{FIELDS['replays']}"), **{f"text_{name}": text for name, text in extracted.items()}
    )
    return {
        row.key: " ".join(_redacted(_localized(text), row, who) for name in SEARCHED if (text := getattr(row, f"text_{name}")))
        for row in visible(who, rows)
    }


def _about(row: Scenario, who: Who) -> str:
    return _redacted(_localized(row.summary), row, who) if row.summary else first_sentence(_redacted(_localized(row.text or ""), row, who))


def _redacted(text: str, row: Scenario, who: Who) -> str:
    """`text`, redacted for `who`. This loads the document, but only for another user's replay of a recording."""
    return str(redact(text, row, who)) if row.replays and not (row.builtin or who.made(row)) else text


def _localized(text: str) -> str:
    """Localise a text as the database extracts it: a plain string, or JSON with a string or a list for each language."""
    if not text.startswith("{"):
        return text
    try:
        found = in_language(json.loads(text))
    except (json.JSONDecodeError, KeyError):
        return text  # a user's plain text that starts with a brace
    return found if isinstance(found, str) else " ".join(found)


def first_sentence(text: str) -> str:
    """The first sentence of `text`, cut between two words where it is long."""
    found = SENTENCE.match(text)
    sentence = found.group() if found else text
    return sentence if len(sentence) <= LONGEST else f"{sentence[:LONGEST].rpartition(' ')[0] or sentence[:LONGEST]}…"
