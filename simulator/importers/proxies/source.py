"""Reads a configuration file as text, within limits, and words the errors in it."""

import re
from typing import BinaryIO

from simulator.engine.words import N_
from simulator.importers.decoding import Limits, decoded
from simulator.importers.proxy_signs import tidy_text
from simulator.scenarios.mistake import Mistake, Phrase

MAIN = ""
"""The key of the main file among a configuration's files."""
MAX_BYTES = 8 << 20
LIMITS = Limits(max_bytes=MAX_BYTES, max_text_bytes=MAX_BYTES, max_ratio=2000)

TEMPLATE = N_("this is a template. Use the rendered configuration.")
TEMPLATE_TAG = re.compile(r"\{[{%]|<%")
PLACEHOLDER = re.compile(r"\$[{(]?[A-Za-z_]|%%?\w+%|@@?\w+@|__\w+__|<<?\w+>|\[\[|\[%")
"""The start of what envsubst, sed and similar tools replace with whole directives. No directive's name starts like that."""

_TAG_OR_COMMENT = re.compile(r"(?<!\S)#.*|(?P<tag><%(?:[=-]|\s).{0,200}?%>|\{%-?[ \t]*+(?:for|if|set|include|extends|block|macro)\b)")


def text_of(file: BinaryIO) -> str:
    """The whole file with Unix line ends. Raises Mistake for a binary or oversized file."""
    not_text = N_("This is not a text file. Use the configuration file of NGINX, HAProxy, Envoy, Caddy or Traefik.")
    return tidy_text("".join(decoded(file, LIMITS, not_text)))


def refuse_template(text: str) -> None:
    """Raise Mistake for a tag of ERB or a statement of Jinja, which a parser could take for several ordinary words."""
    if tag := next((found for found in _TAG_OR_COMMENT.finditer(text) if found["tag"]), None):
        raise syntax_error("", text.count("\n", 0, tag.start()) + 1, TEMPLATE)


def locate_unpaired(text: str, line: int) -> int:
    """For a text whose braces do not pair up: the first brace that its indentation leaves without a partner, or else `line`.

    A parser notices only at the end of the file, because every later brace takes the place of the missing one.
    """
    opened: list[tuple[int, int]] = []
    for number, written in enumerate(text.split("\n"), 1):
        code = written.partition("#")[0].rstrip().expandtabs()
        indent = len(code) - len(code.lstrip())
        if code.lstrip() == "}" and opened:
            own_indent, start = opened.pop()
            if indent != own_indent:
                return start if indent < own_indent else number
        elif code.endswith("{"):
            opened.append((indent, number))
    return line


def syntax_error(file: str, line: int, cause: str) -> Mistake:
    """An error at a line. It never quotes the line, which may hold a secret."""
    phrase = cause if isinstance(cause, Phrase) else Phrase(cause)
    return Mistake("file", Phrase(N_("{place}: {cause}"), place=place_of(file, line), cause=phrase))


def place_of(file: str, line: int) -> Phrase:
    """A line of the main file or of an included file."""
    return Phrase(N_("{file}, line {line}"), file=file, line=line) if file else Phrase(N_("Line {line}"), line=line)


def find_place(phrase: Phrase, file: str = MAIN) -> tuple[str, int] | None:
    """The file and the line that an error names, if any. file: the one that an enclosing sentence names."""
    file = phrase.values.get("file", file)
    if isinstance(line := phrase.values.get("line"), int):
        return file, line
    places = (find_place(value, file) for value in phrase.values.values() if isinstance(value, Phrase))
    return next(filter(None, places), None)
