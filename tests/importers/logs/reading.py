"""Reads texts and files, for tests."""

from collections.abc import Mapping
from io import BytesIO
from pathlib import Path
from typing import Any

import pytest

from simulator.importers.decoding import Limits
from simulator.importers.logs.log import read_requests
from simulator.importers.logs.mapping import parse_mapping
from simulator.importers.logs.source import Source
from simulator.scenarios.recordings.requests import Requests

SHARED = Path(__file__).resolve().parents[4] / "shared"
CASES = Path(__file__).resolve().parents[2] / "cases"


def read(text: str | bytes, mapping: Mapping[str, Any] | None = None, limits: Limits | None = None) -> Requests:
    """The requests in `text`."""
    data = text.encode() if isinstance(text, str) else text
    limits = limits or Limits()
    return read_requests(Source(BytesIO(data), limits), parse_mapping(dict(mapping)) if mapping else None, limits)


def read_case(name: str) -> Requests:
    """The requests in a regression input."""
    return read((CASES / name).read_bytes())


def shared(name: str) -> bytes:
    """The contents of a file in the shared folder. Skips the test if the file is missing."""
    file = SHARED / name
    if not file.exists():
        pytest.skip(f"the sample {name} is not on this machine")
    return file.read_bytes()
