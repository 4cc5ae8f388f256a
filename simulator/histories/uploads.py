"""Parses uploaded histories, applying the user's hints and inferring the rest."""

import json
from collections.abc import Iterable
from dataclasses import dataclass, replace
from typing import NamedTuple

from simulator.engine.runtime.garbage import rare_collections
from simulator.engine.words import N_
from simulator.judges.consistency.initial import inferred_initial, with_initial
from simulator.judges.consistency.malformed import Malformed
from simulator.judges.consistency.objects.kind import KINDS, recognised
from simulator.judges.consistency.reading import Read, read
from simulator.scenarios.mistake import Mistake, Phrase


class Text(NamedTuple):
    """A history text. `name` is its directory or file within an archive, or "" if it is the only one."""

    name: str
    text: str


@dataclass(frozen=True)
class Hints:
    """The user's hints: the initial value as a 1-tuple, and the object type (one of KINDS). None if not given."""

    initial: tuple[object] | None = None
    kind: str | None = None


@dataclass(frozen=True)
class UploadedHistory(Read):
    """A parsed history with its object type. `guessed` is True if the initial value was inferred because no other fits."""

    kind: str = KINDS[0]
    guessed: bool = False


NO_HINTS = Hints()


def parse_value(text: str) -> object:
    """Parse a value typed by the user: JSON, Clojure's nil, or else the text itself."""
    try:
        value = None if text.strip() == "nil" else json.loads(text)
        json.dumps(value, allow_nan=False)
    except (ValueError, RecursionError):
        return text
    return value


@rare_collections()
def histories(texts: Iterable[Text], hints: Hints = NO_HINTS) -> list[UploadedHistory]:
    """All histories in `texts`. Raises Mistake, with the line number, if a text is malformed."""
    return [_with_hints(replace(parsed, name=parsed.name or text.name), hints) for text in texts for parsed in _read(text)]


def _read(text: Text) -> list[Read]:
    try:
        return read(text.text)
    except Malformed as error:
        sentence = Phrase(error.template, **error.values)
        raise Mistake("history", Phrase(N_("{name}: {sentence}"), name=text.name, sentence=sentence) if text.name else sentence) from None


def _with_hints(parsed: Read, hints: Hints) -> UploadedHistory:
    history = replace(parsed.history, kind=hints.kind, by_id={})
    initial = hints.initial or (None if parsed.begun or parsed.transactional else inferred_initial(history))
    if initial is not None:
        history = with_initial(history, initial[0])
    guessed = initial is not None and hints.initial is None
    return UploadedHistory(**(vars(parsed) | {"history": history}), kind=hints.kind or recognised(history.operations), guessed=guessed)
