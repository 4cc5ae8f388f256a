"""What contents.py yields. File names are relative to the folder of the active language."""

import json
from collections.abc import Mapping
from typing import NamedTuple


class Page(NamedTuple):
    """`section` is the entry of the navigation to mark. The template also gets `layout` to extend, `links` and `site`."""

    file: str
    template: str
    section: str
    context: Mapping[str, object]


class DataFile(NamedTuple):
    """A file that pages fetch."""

    file: str
    content: bytes


def json_file(file: str, value: object) -> DataFile:
    """`value` as compact JSON."""
    return DataFile(file, json.dumps(value, ensure_ascii=False, separators=(",", ":")).encode())
