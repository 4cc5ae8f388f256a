"""How bodies are read: JSON that every database can store, and nothing that brings the server down."""

import json
import re

from django.utils.translation import gettext as _
from rest_framework.exceptions import ParseError
from rest_framework.parsers import BaseParser

from simulator.routes.json_values import NOT_FINITE, TOO_DEEP, check_storable
from simulator.runs import Mistake


class StrictJSON(BaseParser):
    """JSON in UTF-8 without NaN, Infinity, NUL characters or halves of characters; at most 100 levels deep."""

    media_type = "application/json"

    def parse(self, stream, media_type=None, parser_context=None):
        """The value; ParseError with one sentence otherwise."""
        return parse(stream.read())


VALUES_AT_MOST = 500_000
"""Of a text that the web server parses itself: as Python objects, values take up to 25 times their size."""

STRING = re.compile(r'"(?>[^"\\]++|\\.)*+"?', re.DOTALL)


def _too_many(body: bytes | str, most: int) -> bool:
    """Whether `body` has more commas and opening brackets outside of strings."""
    if len(body) <= most:
        return False
    text = body if isinstance(body, str) else body.decode(json.detect_encoding(body), "replace")
    if sum(map(text.count, ",[{")) <= most:
        return False
    return sum(map(STRING.sub("", text).count, ",[{")) > most


def parse(body: bytes | str, values_at_most: int | None = VALUES_AT_MOST):
    """`body` as a JSON value; ParseError with one sentence otherwise. A job needs no limit on the values."""
    if values_at_most is not None and _too_many(body, values_at_most):
        raise ParseError(_("The body has more than {most:,} values.").format(most=values_at_most))
    try:
        value = json.loads(body, parse_constant=_refuse)
        check_storable(value)
        return value
    except Mistake as mistake:
        raise ParseError(mistake.say(_)) from None
    except UnicodeDecodeError:
        raise ParseError(_("The body is not valid UTF-8.")) from None
    except json.JSONDecodeError as error:
        raise ParseError(_("The body is not valid JSON: line {line}, column {column}.").format(
            line=error.lineno, column=error.colno)) from None
    except RecursionError:
        raise ParseError(_(TOO_DEEP)) from None
    except ValueError:  # NaN, Infinity, or a number of thousands of digits
        raise ParseError(_(NOT_FINITE)) from None


def _refuse(name: str):
    raise ValueError(name)
