"""The concepts that scenarios are tagged with. They drive the search and the glossary, and are listed in builtin/concepts.json."""

from functools import cache

from pydantic import Field, TypeAdapter

from simulator.scenarios.content import Line, Part, Sentences
from simulator.scenarios.files import BUILTIN


class Terms(Part):
    """The names of a concept in both languages: the usual term first, then synonyms and closely related terms."""

    en: list[Line] = Field(min_length=1)
    zh_hans: list[Line] = Field(min_length=1, alias="zh-hans")


class Concept(Part):
    """An entry of the glossary."""

    terms: Terms
    definition: Sentences
    start: str
    """The key of the scenario that introduces the concept best."""
    systems: tuple[str, ...] = ()
    """Systems whose scenarios all relate to the concept, tagged or not."""


@cache
def concepts() -> dict[str, Concept]:
    """All concepts by key."""
    return TypeAdapter(dict[str, Concept]).validate_json((BUILTIN / "concepts.json").read_bytes())
