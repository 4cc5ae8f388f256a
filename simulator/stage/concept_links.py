"""The concepts that a page links to: those of its scenario or challenge, and the terms in its texts."""

from collections.abc import Iterable

from simulator.reports.language import get_language
from simulator.scenarios.concepts import concepts
from simulator.scenarios.content import in_language
from simulator.scenarios.course import library
from simulator.scenarios.mentions import pieces
from simulator.stage.data import RunData
from simulator.stage.json_types import Entry, PageData, StageConcepts

__all__ = ["Entry", "StageConcepts", "entry", "is_concept", "leading_to", "pieces", "with_concepts"]


def entry(key: str) -> Entry:
    """The term and the definition of a concept."""
    concept, language = concepts()[key], get_language()
    return {"title": in_language(concept.terms, language)[0], "definition": in_language(concept.definition, language)}


def is_concept(tag: str) -> bool:
    """Whether a scenario's tag is the key of a concept, and not just a search word."""
    return tag in concepts()


def leading_to(challenge: str) -> list[str]:
    """The concepts whose pages lead to the challenge with this key: those of the course in teaching order, then the optional ones."""
    order = [key for chapter in library.chapters().values() if chapter.challenge for key in chapter.concepts]
    return [key for key in dict.fromkeys((*order, *library.chapter_keys())) if library.page(key).challenge == challenge]


def with_concepts(run: RunData, data: PageData) -> PageData:
    """The page data of a stage with "concepts" added. During a challenge the scenario's concepts are left out: they may name the answer."""
    tags = [] if data.get("challenge") else [tag for tag in run.document.get("concepts") or [] if is_concept(tag)]
    split = (pieces(text, tags) for text in dict.fromkeys(_texts(data)))
    texts = [parts for parts in split if any(key for _text, key in parts)]
    keys = [*tags, *(key for parts in texts for _text, key in parts if key)]
    return {**data, "concepts": StageConcepts(tags=tags, texts=texts, entries={key: entry(key) for key in keys})}


def _texts(data: PageData) -> Iterable[str]:
    """The running text of a stage, which is already translated and redacted."""
    for part in (*data["beats"], data["scenario"], data.get("challenge")):
        if isinstance(part, dict):
            yield from (part.get("text") or "", *part.get("watch_for", ()), *part.get("hints", ()))
