"""Explains a YAML syntax error. The parser's own message is not shown, because it quotes the file, which may hold secrets."""

import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager

import yaml

from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake, Phrase

_UNCLOSED = (
    ("quoted scalar.*(?:end of stream|document separator)", N_("A quotation mark is not closed.")),
    ("flow (?:sequence|mapping)", N_("A bracket or brace is not closed, or a comma is missing.")),
    ("simple key", N_("A key must be followed by a colon and a space.")),
)
"""The parser notices these errors only on a later line."""

_CAUSES = (
    ("mapping values are not allowed", N_("A colon is unexpected here. Check the indentation, or put the value in quotes.")),
    ("undefined alias", N_("An alias has no anchor. Define the anchor first, or put a value that starts with * in quotes.")),
    ("escape", N_("A backslash in double quotes starts an invalid escape sequence. Use single quotes.")),
    (
        "cannot start any token|scanning an? (?:alias|anchor|tag|block scalar)|(?:entries|keys) are not allowed",
        N_("A value starts with a character that is special in YAML. Put the value in quotes."),
    ),
    ("constructor for the tag|tag handle", N_("This tag is not supported. Put a value that starts with ! in quotes.")),
    ("key is no scalar", N_("A key must be text, not a list or a mapping.")),
    ("for merging", N_("The merge key << needs a mapping or a list of mappings.")),
    ("block end.*found '<scalar>'", N_("There is extra text after a value. Check its quotation marks.")),
    ("block (?:mapping|collection)|document start", N_("The indentation does not match the lines above, or there is a stray character.")),
    ("flow node", N_("A bracket or brace is not closed, or a comma is missing.")),
)


@contextmanager
def refusing_invalid(explain: Callable[[yaml.MarkedYAMLError], Mistake]) -> Iterator[None]:
    """Turn the errors of parsing YAML into Mistake."""
    try:
        yield
    except yaml.MarkedYAMLError as error:
        raise explain(error) from None
    except Mistake:
        raise
    except (yaml.YAMLError, ValueError, OverflowError):
        raise Mistake("file", N_("The file contains a character or value that is not valid in YAML.")) from None


def explain_cause(error: yaml.MarkedYAMLError) -> Mistake:
    """The line and the cause of the error."""
    message = f"{error.context} {error.problem}"
    unclosed = next((cause for pattern, cause in _UNCLOSED if re.search(pattern, message)), None)
    mark = error.context_mark if unclosed else error.problem_mark
    line = mark.line + 1 if mark else 1
    cause = unclosed or next((cause for pattern, cause in _CAUSES if re.search(pattern, message)), None)
    if cause and not has_tab(error):
        return Mistake("file", Phrase(N_("Invalid YAML at line {line:,}. {cause}"), line=line, cause=Phrase(cause)))
    return explain_briefly(error, line)


def explain_briefly(error: yaml.MarkedYAMLError, line: int) -> Mistake:
    """The error at a line, without a cause unless that is a tab."""
    tab = N_("Line {line:,} is indented with a tab. YAML allows only spaces for indentation.")
    return Mistake("file", Phrase(tab if has_tab(error) else N_("Invalid YAML at line {line:,}."), line=line))


def has_tab(error: yaml.MarkedYAMLError) -> bool:
    """Whether the parser stopped at a tab."""
    return "'\\t'" in str(error.problem)
