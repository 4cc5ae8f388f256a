"""The index that the browser searches (static/distviz/home/search.js): concepts with their synonyms, and the scenarios' tags and texts."""

from typing import TypedDict

from django.db.models.fields.json import KeyTransform
from django.utils.translation import get_language

from simulator.runs.access import Who, visible
from simulator.runs.gallery import catalogue
from simulator.runs.models import Scenario
from simulator.scenarios.concepts import concepts
from simulator.scenarios.content import in_language
from simulator.scenarios.library import builtin


class ConceptEntry(TypedDict):
    """A concept. `title` and `definition` are in the current language; `terms` has its names in both."""

    title: str
    definition: str
    terms: list[str]
    start: str
    systems: list[str]


class ScenarioEntry(TypedDict):
    """A scenario. A tag that is not the key of a concept is searched as plain text."""

    key: str
    system: str
    tags: list[str]
    text: str


def concept_entries() -> dict[str, ConceptEntry]:
    """All concepts by key."""
    language = get_language() or "en"
    return {
        key: {
            "title": in_language(concept.terms, language)[0],
            "definition": in_language(concept.definition, language),
            "terms": [*concept.terms.en, *concept.terms.zh_hans],
            "start": concept.start,
            "systems": list(concept.systems),
        }
        for key, concept in concepts().items()
    }


def scenario_entries(who: Who) -> list[ScenarioEntry]:
    """The scenarios that `who` may list."""
    texts = catalogue.texts(who)
    rows = visible(who, Scenario.objects.all()).values_list("key", KeyTransform("system", "document"), KeyTransform("concepts", "document"))
    return [{"key": key, "system": system, "tags": tags or [], "text": texts.get(key, "")} for key, system, tags in rows]


def builtin_entries() -> list[ScenarioEntry]:
    """The built-in scenarios, without a database."""
    return [
        {"key": key, "system": document.system, "tags": list(document.concepts or ()), "text": catalogue.builtin_text(key)}
        for key, document in builtin().items()
    ]
