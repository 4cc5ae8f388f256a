"""Loads a Compose file safely: YAML with anchors and merge keys, without code execution or unbounded expansion."""

import re
from typing import BinaryIO

from simulator.engine.words import N_
from simulator.importers.decoding import Limits, decoded
from simulator.importers.yaml_files.expansion import Budget
from simulator.importers.yaml_files.loader import Loader
from simulator.importers.yaml_files.syntax import explain_cause, refusing_invalid

LIMITS = Limits(max_bytes=256 << 10, max_text_bytes=256 << 10, max_ratio=2000)
_PASTED = re.compile(r"^```.*$", re.M)
"""Markdown code fences around a pasted file."""


def documents(file: BinaryIO) -> list[dict[str, object]]:
    """The top-level mapping of each YAML document in `file`."""
    text = "".join(decoded(file, LIMITS, N_("This is not a text file. Import a Compose file, as plain text or .gz.")))
    return [document for document in parsed(text, Budget()) if isinstance(document, dict)]


def parsed(text: str, budget: Budget) -> list[object]:
    """The YAML or JSON documents in `text`. Their expanded size is taken from `budget`."""
    found: list[object] = []
    with refusing_invalid(explain_cause):
        loader = Loader(_PASTED.sub("", text).replace("\xa0", " ").replace("\ufeff", "").rstrip("\x1a\0"), budget)
        while loader.check_data():
            found.append(loader.get_data())
    return found
