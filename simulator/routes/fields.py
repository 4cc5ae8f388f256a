"""The types of a request's fields. They accept what Django REST framework's fields accept, because released clients may rely on that."""

import re
from contextlib import suppress
from typing import Annotated, TypeVar
from uuid import UUID

from pydantic import BeforeValidator, Field, GetPydanticSchema, WithJsonSchema
from pydantic_core import PydanticKnownError

from simulator.engine.clock import MAX_NS

MAX_INTEGER_LENGTH = 1000
"""Characters of an integer that is sent as a string."""
MAX_QUERY_DIGITS = 15
"""Few enough for a JavaScript number to hold exactly."""
MAX_PARAMETER_LENGTH = 4000
SLUG = r"^[-a-zA-Z0-9_]+$"
LINK = re.compile(r"\w+\.[\w.-]+")
"""The form of an id on an interactive site; see browser_engine/links.py."""


def list_length(least: int, most: int) -> BeforeValidator:
    """Use it beside `min_length` and `max_length`. Pydantic alone reports an invalid item before a wrong length."""

    def check(value: object) -> object:
        if isinstance(value, list) and not least <= len(value) <= most:
            raise PydanticKnownError("list_type")
        return value

    return BeforeValidator(check)


def _to_text(value: object) -> object:
    is_number = isinstance(value, int | float) and not isinstance(value, bool)
    return str(value) if is_number else value


def _to_trimmed_text(value: object) -> object:
    text = _to_text(value)
    return text.strip() if isinstance(text, str) else text


def _to_integer(value: object) -> object:
    """5.0, "5" and "5.0" all mean 5. Like the other conversions, it leaves a value that it cannot convert for Pydantic to refuse."""
    if isinstance(value, str | float) and len(str(value)) <= MAX_INTEGER_LENGTH:
        whole, _dot, fraction = str(value).rstrip().partition(".")
        if not fraction.strip("0"):
            with suppress(ValueError):
                return int(whole)
    return value


def _digits_to_integer(value: object) -> object:
    is_digits = isinstance(value, str) and value.isascii() and value.isdecimal() and len(value) <= MAX_QUERY_DIGITS
    return int(str(value)) if is_digits else value


def _to_id(value: object) -> str:
    if isinstance(value, str) and LINK.fullmatch(value):
        return value
    with suppress(ValueError):
        if isinstance(value, str):
            return str(UUID(hex=value))
        if isinstance(value, int):
            return str(UUID(int=value))
    raise PydanticKnownError("uuid_type")


Value = TypeVar("Value")

Omittable = Annotated[Value | None, GetPydanticSchema(lambda source, handler: handler(source)["schema"])]
"""With the default None: the field may be left out, but null is refused. Write `| None` for a field that also accepts null."""

Text = Annotated[str, BeforeValidator(_to_trimmed_text)]
"""Surrounding white space is dropped, and a number becomes its digits. It may be empty, unless it has a `min_length`."""

ExactText = Annotated[str, BeforeValidator(_to_text)]
"""The same with its white space."""

Key = Annotated[str, Field(min_length=1, max_length=100, pattern=SLUG), BeforeValidator(_to_trimmed_text)]
"""The key of a scenario or a recording."""

Id = Annotated[str, BeforeValidator(_to_id), WithJsonSchema({"type": "string", "format": "uuid"})]
"""A UUID on a server, and a link on an interactive site."""

Integer = Annotated[int, BeforeValidator(_to_integer)]

Nanoseconds = Annotated[int, Field(ge=0, le=MAX_NS), BeforeValidator(_to_integer)]
"""A simulated time."""

QueryNumber = Annotated[int, BeforeValidator(_digits_to_integer)]
"""A non-negative integer in a query string."""

JsonObject = dict[str, object]
"""An object that a lower layer validates, such as a scenario document."""

NumberOrText = Annotated[
    int | float | Annotated[str, Field(max_length=MAX_PARAMETER_LENGTH)],
    WithJsonSchema({"anyOf": [{"type": "number"}, {"type": "string", "maxLength": MAX_PARAMETER_LENGTH}]}),
]
"""An action's parameter. Its range depends on the action."""
