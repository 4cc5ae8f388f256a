"""Loads a file of Traefik as YAML or TOML."""

import re

from simulator.engine.words import N_
from simulator.importers.proxies.source import TEMPLATE, syntax_error
from simulator.importers.proxies.traefik import toml_tree, yaml_tree
from simulator.importers.proxies.tree import MAX_CHARACTERS, Value
from simulator.scenarios.mistake import Mistake, Phrase

_TEMPLATE_MARK = "$"
"""Replaces the characters of a template expression, so that the rest of the file can be parsed."""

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
