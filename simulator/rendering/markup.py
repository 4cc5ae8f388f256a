"""Builds HTML in which every value is escaped. The functions work like Django's of the same names."""

from collections.abc import Iterable
from html import escape


class SafeString(str):
    """HTML that is not escaped again."""


def mark_safe(html: str) -> SafeString:
    """Trust `html`."""
    return SafeString(html)


def format_html(template: str, *values: object, **named: object) -> SafeString:
    """`str.format` with escaped values."""
    return SafeString(template.format(*map(_escaped, values), **{name: _escaped(value) for name, value in named.items()}))


def format_html_join(separator: str, template: str, rows: Iterable[Iterable[object]]) -> SafeString:
    """`format_html` with the values of each row, joined."""
    return SafeString(_escaped(separator).join(format_html(template, *row) for row in rows))


def _escaped(value: object) -> str:
    return value if isinstance(value, SafeString) else escape(str(value))
