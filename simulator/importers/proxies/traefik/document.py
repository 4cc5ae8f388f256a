"""Loads Traefik's files as YAML or TOML."""

import re
from dataclasses import replace

from simulator.engine.words import N_
from simulator.importers.proxies.joined_files import Part, list_parts, relocate_errors
from simulator.importers.proxies.source import TEMPLATE, syntax_error
from simulator.importers.proxies.traefik import toml_tree, yaml_tree
from simulator.importers.proxies.tree import MAX_CHARACTERS, Value
from simulator.scenarios.mistake import Mistake, Phrase

_TEMPLATE_MARK = "$"
"""Replaces the characters of a template expression, so that the rest of the file can be parsed."""

_MERGED_LEVELS = 3
"""The protocol, the section and the name, as in http.services.shop."""

_TOML = re.compile(r"""\A(?>\s+|#[^\n]*)*+(?:\[|[\w."'-]+[ \t]*=)""")
_EXPRESSION = re.compile(r"\{\{[^{}\n]{0,500}\}\}")
_STATEMENT = re.compile(r"^[^#\n]*?(?:\{\{-?[ \t]*(?:range|if|with|define|template|block|\$\w+[ \t]*:=)[ \t(]|\{%)", re.M)


def is_toml(text: str) -> bool:
    """Whether the first statement is a table or an assignment."""
    return bool(_TOML.match(text))


def load(text: str) -> Value:
    """The file's tree. A template expression within a value is unknown; one that decides the structure raises Mistake."""
    if len(text) > MAX_CHARACTERS:
        raise Mistake("file", Phrase(N_("A Traefik configuration must be at most {size} kB."), size=MAX_CHARACTERS >> 10), status=413)
    parts = list_parts(text)
    return _merge([_load_part(part) for part in parts], _MERGED_LEVELS) if parts else _load_file(text)


def _load_part(part: Part) -> Value:
    with relocate_errors(part.locate):
        root = _load_file(part.text)
    pending = [root]
    while pending:
        value = pending.pop()
        value.line += part.offset
        pending += [*value.fields.values(), *value.items]
    return root


def _merge(values: list[Value], levels: int) -> Value:
    """Of two definitions with the same name, the file provider keeps the first."""
    by_key: dict[str, list[Value]] = {}
    for value in values:
        for key, inner in value.fields.items():
            by_key.setdefault(key, []).append(inner)
    fields = {key: _merge(inner, levels - 1) if levels > 1 else inner[0] for key, inner in by_key.items()}
    return replace(next((value for value in values if value.fields), values[0]), fields=fields, _folded=None)


def _load_file(text: str) -> Value:
    if statement := _STATEMENT.search(text):
        raise syntax_error("", text.count("\n", 0, statement.start()) + 1, TEMPLATE)
    masked = _EXPRESSION.sub(lambda found: _TEMPLATE_MARK * len(found[0]), text)
    try:
        return (toml_tree if is_toml(text) else yaml_tree).load(masked, text)
    except Mistake as error:
        if (expression := _EXPRESSION.search(text)) and error.status != 413 and re.search(r"^[ \t]*\$\$|=[ \t]*\$\$", masked, re.M):
            line = text.count("\n", 0, expression.start()) + 1
            raise syntax_error("", line, TEMPLATE) from None
        raise
