"""The user's own words in the stored record of a proxy's file: the names of the pool, of zones, objects and containers, and of files.

The owner's lines to change need them, so they are stored, also in the texts that were made from the record. Others get placeholders.
A record may not have been checked yet, so it can have any shape.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache
from typing import TypeVar, cast

from simulator.scenarios.proxy_origin import LABEL, NAME

Json = TypeVar("Json")
Aliases = tuple[tuple[str, str], ...]
"""Pairs of a phrase with one of the user's words, and what others see in its place."""

_HEADERS = ("upstream", "backend", "listen", "cluster")
_IDENTIFIER = re.compile(r"(?P<before>\w+://|zone=|name=|)[A-Za-z_][\w-]*(?P<after>:\w+|:\?|)")
_FILE = "<file>"


def hide_origin(origin: Json) -> Json:
    """A record as JSON, without the user's words."""
    if not isinstance(origin, dict):
        return origin
    hidden = dict(origin)
    if origin.get("upstream"):
        hidden["upstream"] = NAME
    for field in ("directives", "routes", "report"):
        if field in origin:
            hidden[field] = _hide_directives(origin[field])
    return cast(Json, apply_aliases(hidden, tuple(find_aliases(origin).items())))


def hide_words(scope: str, words: Sequence[str]) -> list[str]:
    """The words of a directive as others see them."""
    hidden = list(words)
    for place in _list_places(scope, words):
        if found := _IDENTIFIER.fullmatch(words[place]):
            hidden[place] = found["before"] + NAME + found["after"]
    if words[0] == LABEL:
        hidden[5:] = [_FILE] * len(words[5:])
    return hidden


def find_aliases(origin: object) -> dict[str, str]:
    """A bare name is listed with the word before it, because a pool may be called `backend` or `server`."""
    aliases: dict[str, str] = {}
    files: dict[str, str] = {}
    for part in _list_parts(origin):
        if (file := part.get("file")) and isinstance(file, str):
            files.setdefault(file, f"file-{len(files) + 1}")
        if words := _read_words(part):
            aliases |= _pair_phrases(words, hide_words(str(part.get("scope")), words))
    return {phrase: alias for phrase, alias in (aliases | files).items() if phrase != alias}


def apply_aliases(value: Json, aliases: Aliases) -> Json:
    """A text or JSON with the alias in place of each phrase."""
    return cast(Json, _replace(value, dict(aliases), _compile(aliases))) if aliases else value


def _list_places(scope: str, words: Sequence[str]) -> Sequence[int]:
    """The indices of the words that may be names."""
    key, arguments = words[0], range(1, len(words))
    if key == LABEL:  # of an object or of a container; see importers/proxies/kubernetes/constraints.py
        return arguments[2:3] or arguments[1:2]
    if key == "limit_conn" or (scope == "pool" and key in _HEADERS) or (scope == "route" and key.endswith("_pass")):
        return arguments[:1]
    return [place for place in arguments if words[place].startswith("zone=")]


def _pair_phrases(words: Sequence[str], hidden: Sequence[str]) -> dict[str, str]:
    pairs = {}
    for before, word, alias in zip(words, words[1:], hidden[1:], strict=False):
        if word == alias:
            continue
        start = f"{before} " if alias == NAME else ""
        pairs[start + word] = start + alias
        if before == "upstream":  # the lines to change name a new shared memory zone after it
            pairs[f"zone {word}_state"] = "zone name_state"
    return pairs


def _list_parts(value: object) -> Iterator[Mapping[str, object]]:
    """The directives and findings, also those of routes."""
    if not isinstance(value, dict):
        return
    yield value
    for field in ("directives", "routes", "report"):
        for part in value[field] if isinstance(value.get(field), list) else ():
            yield from _list_parts(part)


def _read_words(part: Mapping[str, object]) -> list[str]:
    words = part.get("words")
    return words if isinstance(words, list) and all(isinstance(word, str) for word in words) else []


def _hide_directives(value: object) -> object:
    if isinstance(value, list):
        return [_hide_directives(item) for item in value]
    if not isinstance(value, dict):
        return value
    if words := _read_words(value):
        return value | {"words": hide_words(str(value.get("scope")), words)}
    return {name: _hide_directives(inner) for name, inner in value.items()}


@lru_cache(maxsize=32)
def _compile(aliases: Aliases) -> re.Pattern[str]:
    longest_first = sorted((phrase for phrase, _alias in aliases), key=lambda phrase: (-len(phrase), phrase))
    return re.compile(rf"(?<![\w./-])(?:{'|'.join(map(re.escape, longest_first))})(?![\w-])", re.ASCII)


def _replace(value: object, aliases: Mapping[str, str], pattern: re.Pattern[str], key: str = "") -> object:
    if isinstance(value, dict):
        return {name: _replace(inner, aliases, pattern, name) for name, inner in value.items()}
    if isinstance(value, list):
        return [_replace(item, aliases, pattern, key) for item in value]
    if not isinstance(value, str) or not pattern.search(value):
        return value
    is_keyword = key == "words" or (value.isidentifier() and key != "file")  # even if a file has the same name
    return value if is_keyword else pattern.sub(lambda found: aliases[found[0]], value)
