"""Follows the imports of browser modules, so that a page can preload them all at once and a saved HTML file can embed them."""

import re
from functools import cache
from posixpath import dirname, join, normpath

from simulator.rendering import static_files

IMPORT = re.compile(
    r"""^[ \t]*(?:import|export)\b(?:[\s{*][^'"`;=()]*?\bfrom)?\s*(?P<quote>['"])(?P<target>[^'"\n]+)(?P=quote)[ \t]*(?P<end>;?)""",
    re.MULTILINE,
)
"""A static import or a re-export."""

DYNAMIC_IMPORT = re.compile(r"""(?<![\w.$])import\s*\((?P<quote>['"])(?P<target>[^'"\n]+)(?P=quote)\)""")
"""An `import()` of a literal path."""

_COMMENT = re.compile(r"/\*.*?\*/|(?<![:'\"\\])//[^\n]*", re.DOTALL)

_COMMENT_LINES = re.compile(r"^[ \t]*(?://[^\n]*|/\*\*.*?\*/[ \t]*)\n", re.MULTILINE | re.DOTALL)


def without_comments(text: str) -> str:
    """`text` with its comments replaced by spaces, which preserves offsets and line numbers."""
    return _COMMENT.sub(lambda match: re.sub(r"[^\n]", " ", match.group()), text)


def with_imports(*names: str, dynamic: bool = False) -> list[str]:
    """The static files `names` that exist and their transitive imports, each once, in breadth-first order.

    With `dynamic`, the modules that they load on demand are included.
    """
    found = [name for name in dict.fromkeys(names) if static_files.exists(name)]
    for name in found:  # the list grows during the loop
        found += [target for target in _imported(name, dynamic) if target not in found]
    return found


def bundle(*names: str) -> dict[str, str]:
    """The source of every module that `names` can load, by name. Imports use these names, for an import map to resolve.

    Comments on lines of their own are removed.
    """
    return {name: _with_bare_imports(name) for name in with_imports(*names, dynamic=True)}


@cache
def _matches(text: str, dynamic: bool) -> list[re.Match[str]]:
    code = without_comments(text)
    return sorted([*IMPORT.finditer(code), *(DYNAMIC_IMPORT.finditer(code) if dynamic else ())], key=lambda match: match.start())


@cache
def _imported(name: str, dynamic: bool) -> tuple[str, ...]:
    return tuple(dict.fromkeys(normpath(join(dirname(name), match["target"])) for match in _matches(static_files.read(name), dynamic)))


@cache
def _with_bare_imports(name: str) -> str:
    text = static_files.read(name)
    pieces, offset = [], 0
    for match in _matches(text, True):
        pieces += [text[offset : match.start("target")], normpath(join(dirname(name), match["target"]))]
        offset = match.end("target")
    return _COMMENT_LINES.sub("", "".join([*pieces, text[offset:]]))
