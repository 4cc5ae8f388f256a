"""Translates what Node.js prints for an object (console.dir, util.inspect) to JSON. Anything unknown is kept, and fails as JSON."""

import json
import re
from collections.abc import Iterable
from functools import lru_cache

_TOKEN = re.compile(
    r"""(?P<string>'(?>[^'\\]++|\\.)*+'?|"(?>[^"\\]++|\\.)*+"?|`(?>[^`\\]++|\\.)*+`?)(?:\.\.\. \d++ more characters?)?"""
    r"|(?P<type>(?:\[Object: null prototype\]|\b[A-Za-z_]\w*+(?:\(\d++\))?) (?=[{\[]))"
    r"|(?P<key>(?<![\w$])[A-Za-z_$][\w$]*+)(?=: )"
    r"|(?P<omitted>\bundefined\b|\[[A-Z][\w :]{0,80}+\]|\.\.\. \d++ more items?|<\d++ empty items?>)"
    r"|(?P<arrow> =>)"
    r"|(?P<continued> \+$)"
)
_ESCAPE = re.compile(r"\\(x[0-9A-Fa-f]{2}|u[0-9A-Fa-f]{4}|.)")
_CONTROLS = {"n": "\n", "t": "\t", "r": "\r", "b": "\b", "f": "\f", "v": "\v"}
_JOINT = "\0"
"""Marks a string that continues on the next line. JSON has no such character."""

_LONGEST_CACHED = 200


def translate_to_json(lines: Iterable[str]) -> str:
    """The JSON for an object, from its lines without indentation."""
    translated = (_translate_short_line(line) if len(line) <= _LONGEST_CACHED else _translate_line(line) for line in lines)
    return "".join(translated).replace(f'"{_JOINT}"', "")


def _translate_line(line: str) -> str:
    return _TOKEN.sub(_translate_token, line)


_translate_short_line = lru_cache(maxsize=4096)(_translate_line)  # every span repeats its resource


def _translate_token(token: re.Match[str]) -> str:
    if text := token["string"]:
        is_closed = len(text) > 1 and text[0] == text[-1]
        return json.dumps(_ESCAPE.sub(_unescape, text[1:-1])) if is_closed else "?"
    if token["key"]:
        return f'"{token["key"]}"'
    return {"type": "", "omitted": "null", "arrow": ":", "continued": _JOINT}[str(token.lastgroup)]


def _unescape(escape: re.Match[str]) -> str:
    code = escape[1]
    return chr(int(code[1:], 16)) if len(code) > 1 else _CONTROLS.get(code, code)
