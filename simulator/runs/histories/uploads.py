"""Histories that somebody brought: read, with what was said of them, and what shows by itself."""

import json
from collections.abc import Iterable
from dataclasses import dataclass, replace

from simulator.engine.words import N_
from simulator.judges.consistency.initial import beginning_with, only_one
from simulator.judges.consistency.malformed import Malformed
from simulator.judges.consistency.objects.kind import KINDS, recognised
from simulator.judges.consistency.reading import Read, read
from simulator.runs import Mistake, Phrase
from simulator.runs.histories.files import Text


@dataclass(frozen=True)
class Said:
    """What a person says of a history. initial: (value,) that was there at first; kind: one of KINDS. None where that is not said."""

    initial: tuple[object] | None = None
    kind: str | None = None


@dataclass(frozen=True)
class Brought(Read):
    """kind: what it is a history of. guessed: whether what was there at first is a guess, for no other value fits."""

    kind: str = KINDS[0]
    guessed: bool = False


NOTHING = Said()


def typed(text: str) -> object:
    """A value that a person typed: JSON, nil as Clojure writes it, or else the text itself."""
    try:
        value = None if text.strip() == "nil" else json.loads(text)
        json.dumps(value, allow_nan=False)
    except (ValueError, RecursionError):
        return text
    return value


def histories(texts: Iterable[Text], said: Said = NOTHING) -> list[Brought]:
    """All histories in some texts; Mistake with one sentence and the line where one holds none."""
    return [_brought(replace(one, name=one.name or text.name), said) for text in texts for one in _read(text)]


def _read(text: Text) -> list[Read]:
    try:
        return read(text.text)
    except Malformed as trouble:
        sentence = Phrase(trouble.template, **trouble.values)
        raise Mistake("history", Phrase(N_("{name}: {sentence}"), name=text.name, sentence=sentence) if text.name else sentence) from None


def _brought(one: Read, said: Said) -> Brought:
    history = replace(one.history, kind=said.kind, by_id={})
    initial = said.initial or (None if one.begun or one.transactional else only_one(history))
    if initial is not None:
        history = beginning_with(history, initial[0])
    guessed = initial is not None and said.initial is None
    return Brought(**(vars(one) | {"history": history}), kind=said.kind or recognised(history.operations), guessed=guessed)
