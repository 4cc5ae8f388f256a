"""Parses stored scenarios once. Every branch of a run has the same document, and parsing it takes longer than creating the branch."""

import json
from collections.abc import Mapping
from functools import lru_cache

from simulator.engine.custom.hot_reload import derived
from simulator.scenarios.document import ScenarioDocument, parse

MAX_CACHED_CHARACTERS = 64_000


def parse_stored(document: Mapping[str, object]) -> ScenarioDocument:
    """Like `parse`, but callers share the result and must not change it."""
    text = json.dumps(document)
    return _parsed(text) if len(text) <= MAX_CACHED_CHARACTERS else parse(dict(document))


@derived
@lru_cache(maxsize=32)
def _parsed(text: str) -> ScenarioDocument:
    return parse(json.loads(text))
