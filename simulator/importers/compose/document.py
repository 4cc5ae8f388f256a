"""Loads a Compose file safely: YAML with anchors and merge keys, without code execution or unbounded expansion."""

import re
from typing import BinaryIO

import yaml

from simulator.engine.words import N_
from simulator.importers.compose.expansion import Budget
from simulator.importers.compose.loader import Loader
from simulator.importers.compose.syntax import explained
from simulator.importers.logs.lines import Limits, decoded
from simulator.scenarios.mistake import Mistake

LIMITS = Limits(max_bytes=256 << 10, max_text_bytes=256 << 10, max_ratio=2000)
_PASTED = re.compile(r"^```.*$", re.M)
"""Markdown code fences around a pasted file."""


def documents(file: BinaryIO, limits: Limits = LIMITS) -> list[dict[str, object]]:
    """The top-level mapping of each YAML document in `file`."""
    text = "".join(decoded(file, limits, N_("This is not a text file. Import a Compose file, as plain text or .gz.")))
    return [document for document in parsed(text, Budget()) if isinstance(document, dict)]


def parsed(text: str, budget: Budget) -> list[object]:
    """The YAML or JSON documents in `text`. Their expanded size is taken from `budget`."""
    found: list[object] = []
    try:
        loader = Loader(_PASTED.sub("", text).replace("\xa0", " ").replace("\ufeff", "").rstrip("\x1a\0"), budget)
        while loader.check_data():
            found.append(loader.get_data())
    except yaml.MarkedYAMLError as error:
        raise Mistake("file", explained(error)) from None
    except Mistake:
        raise
    except (yaml.YAMLError, ValueError, OverflowError):
        raise Mistake("file", N_("The file contains a character or value that is not valid in YAML.")) from None
    return found
