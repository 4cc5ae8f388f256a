"""The type of the rows that `list` prints. It is apart from catalogue.py, which --help does not load."""

from collections.abc import Sequence
from typing import Required, TypedDict


class Row(TypedDict, total=False):
    """An entry of any list. Each list has its own subset of the fields."""

    key: Required[str]
    title: object  # these two may come straight from a JSON Schema
    description: object
    system: str
    summary: str
    # A scenario
    concepts: list[str]
    # A system: how many it has
    scenarios: int
    planted_bugs: int
    # A strategy
    family: str
    options: dict[str, object]  # the defaults, by name
    # An invariant or a coverage check
    kind: str
    # An option
    value: object
    default: object
    unit: object
    choices: Sequence[object]  # empty unless it is an enumeration
    allowed: str
