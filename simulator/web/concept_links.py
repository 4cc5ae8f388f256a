"""The glossary on a stage: the concepts of its scenario, and the terms in its texts (static/distviz/stage/concepts.js)."""

from collections.abc import Iterable, Mapping
from typing import TypedDict, cast

from simulator.runs.models import Run
from simulator.scenarios.concepts import concepts
from simulator.scenarios.content import in_language
from simulator.scenarios.mentions import Piece, pieces
from simulator.web.shown import language


class Entry(TypedDict):
    """A concept in the active language."""

    title: str
    definition: str


class StageConcepts(TypedDict):
    """`tags`: the keys of the scenario's concepts. `texts`: each text with a term, in pieces. `entries`: the concepts of both, by key."""

    tags: list[str]
    texts: list[list[Piece]]
    entries: dict[str, Entry]


def entry(key: str) -> Entry:
    """The term and the definition of a concept."""
    concept = concepts()[key]
    return {"title": in_language(concept.terms, language())[0], "definition": in_language(concept.definition, language())}


def with_concepts(run: Run, data: Mapping[str, object]) -> dict[str, object]:
    """The page data of a stage with "concepts" added. During a challenge the scenario's concepts are left out: they may name the answer."""
    tags = [] if data.get("challenge") else [tag for tag in run.document.get("concepts") or () if tag in concepts()]
    split = (pieces(text, tags) for text in dict.fromkeys(_texts(data)))
    texts = [parts for parts in split if any(key for _text, key in parts)]
    keys = [*tags, *(key for parts in texts for _text, key in parts if key)]
    return {**data, "concepts": StageConcepts(tags=tags, texts=texts, entries={key: entry(key) for key in keys})}


def _texts(data: Mapping[str, object]) -> Iterable[str]:
    """The running text of a stage, which is already translated and redacted."""
    for part in (*cast(list[object], data["beats"]), data["scenario"], data.get("challenge")):
        if isinstance(part, dict):
            yield from (part.get("text") or "", *part.get("watch_for", ()), *part.get("hints", ()))
