"""Static types of checked.py, which validates a user's JSON against a Pydantic model."""

import re
from collections.abc import Iterable, Mapping
from typing import TypeVar

from pydantic import BaseModel, JsonValue

_Model = TypeVar("_Model", bound=BaseModel)

MAX_BYTES: int
MAX_DEPTH: int
NOT_TEXT: re.Pattern[str]

def loaded(raw: object, prefix: str = "") -> dict[str, object]: ...
def load_checked(model: type[_Model], raw: object) -> _Model: ...
def check_stored_size(document: Mapping[str, object]) -> None: ...
def tidied(value: object, field: str, depth: int) -> JsonValue: ...
def checked(model: type[_Model], tree: object, prefix: str = "") -> _Model: ...
def dotted(path: Iterable[str | int], prefix: str = "") -> str: ...
