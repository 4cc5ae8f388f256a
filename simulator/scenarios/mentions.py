"""Finds the glossary's terms in a text, so that pages can link them.

A concept's usual term counts in both languages. Its synonyms are search words and mostly do not ("etcd" finds Raft, but does not mean
it). mentions.json has the exceptions.
"""

import re
from collections.abc import Collection
from functools import cache
from pathlib import Path

from simulator.scenarios.concepts import concepts
from simulator.scenarios.content import Part

Piece = tuple[str, str | None]
"""A part of a text, and the key of the concept that it names, if any."""

WORD = "A-Za-z0-9_"
ABBREVIATION_AT_MOST = 4


class Phrases(Part):
    """The structure of mentions.json."""

    also: dict[str, list[str]]
    """Further names of a concept, by its key."""
    tagged_only: list[str]
    """Names with other meanings too. They count only in a scenario that is tagged with their concept."""
    never: list[str]
    """Ordinary words, and longer phrases in which a name means something else."""


def pieces(text: str, tags: Collection[str] = ()) -> list[Piece]:
    """Split `text` around the first mention of each concept. The pieces add up to the text. `tags`: the concepts of its scenario."""
    found: list[Piece] = []
    seen: set[str] = set()
    done = 0
    for match in _pattern().finditer(text):
        name = _normal(match["name"])
        key = _keys().get(name)
        if key is None or key in seen or (name in _ambiguous() and key not in tags):
            continue
        seen.add(key)
        found += [(text[done : match.start()], None), (match[0], key)]
        done = match.end()
    return [piece for piece in (*found, (text[done:], None)) if piece[0]]


@cache
def phrases() -> Phrases:
    """The parsed mentions.json."""
    return Phrases.model_validate_json(Path(__file__).with_suffix(".json").read_bytes())


@cache
def _names() -> dict[str, str | None]:
    """The concept of each name; None for a phrase that is never linked."""
    usual = {terms[0]: key for key, concept in concepts().items() for terms in (concept.terms.en, concept.terms.zh_hans)}
    return {**usual, **{name: key for key, names in phrases().also.items() for name in names}, **dict.fromkeys(phrases().never)}


@cache
def _keys() -> dict[str, str | None]:
    return {_normal(name): key for name, key in _names().items()}


@cache
def _ambiguous() -> frozenset[str]:
    return frozenset(map(_normal, phrases().tagged_only))


@cache
def _pattern() -> re.Pattern[str]:
    """Matches the longest name, or its plural. A name must not be part of a word, of a node's name (`cache-0`) or of a path."""
    names = "|".join(map(_spellings, sorted(_names(), key=len, reverse=True)))
    return re.compile(rf"(?:(?<![{WORD}/-])|(?![{WORD}]))(?P<name>{names})(?:(?<=[{WORD}])s?(?![{WORD}]|[-/.][{WORD}])|(?<![{WORD}]))")


def _spellings(name: str) -> str:
    """An abbreviation matches only as it is written. In other names case is free, and a hyphen may replace a space."""
    if len(name) <= ABBREVIATION_AT_MOST and name[-1].isupper():
        return re.escape(name)
    return f"(?ai:{'[ -]'.join(map(re.escape, re.split('[ -]', name)))})"


def _normal(name: str) -> str:
    return name.lower().replace("-", " ")
