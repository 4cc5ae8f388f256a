"""Decides which of a file's words may be stored. Only keywords, numbers and plain identifiers pass, apart from the owner's names."""

import re
from collections.abc import Collection, Iterable
from pathlib import PurePosixPath

from simulator.scenarios.proxy_origin import MAX_WORD, NAME

ADDRESS, OMITTED, UNREADABLE = "<address>", "…", "?"

_NUMBER = re.compile(r"-?(?:[0-9]{1,12}(?:ms|us|[smhdwMy]) ?){0,3}[0-9]{1,12}(?:\.[0-9]{1,9})?(?:ms|us|µs|ns|[smhdwMyk]|r/[sm])?")
_IDENTIFIER = re.compile(r"[A-Za-z_][A-Za-z0-9_-]{0,39}")
_KEYWORD = re.compile(r"[a-z][a-z_-]{0,38}[a-z0-9]")
_ENCODED_ADDRESS = re.compile(r"\d[_-]\d+[_-]\d+[_-]\d|[_-](?:com|net|org|io|local|internal)(?:[_-]|$)", re.I)
_USER_INFO = re.compile(r"(?<=://)[^\s/]*@|(?<![^\s,])[^\s/:@]*:[^\s/]*@")
_LONGEST_CREDENTIAL = 2000
_QUERY_VALUE = re.compile(r"(?<=[\w\]]=)\S+")


class FileLabel(str):
    """What may be stored of a file's path. Only this object knows `path`: JSON and the models of a scenario keep just the text."""

    path: str


def write_name(text: str, most: int = MAX_WORD) -> str:
    """A pool, server or route as its owner sees it: without `user:password@`, the values of a query, and control characters."""
    plain = _QUERY_VALUE.sub(OMITTED, _USER_INFO.sub("", text[: most + _LONGEST_CREDENTIAL]))
    return "".join(character if character.isprintable() else UNREADABLE for character in plain[:most]) or UNREADABLE


def number(word: str) -> str:
    """`word` if it is a number with an optional unit, else a question mark."""
    return next((form for form in (word, word.lower()) if _NUMBER.fullmatch(form)), UNREADABLE)


def keyword(word: str) -> str:
    """`word` if it has the form of a directive's name, else a question mark."""
    return word if _KEYWORD.fullmatch(word) else UNREADABLE


def known(words: Iterable[str], keywords: Collection[str]) -> list[str]:
    """Each of `words` once, in lower case, with a question mark for those that are no keywords."""
    return list(dict.fromkeys(word.lower() if word.lower() in keywords else UNREADABLE for word in words))


def identifier(name: str, addresses: Iterable[str] = ()) -> str:
    """The name of an upstream or a zone, unless it may be a host name."""
    hosts = {re.split("[.:]", address.lower())[0] for address in addresses}
    return name if _IDENTIFIER.fullmatch(name) and not _ENCODED_ADDRESS.search(name) and name.lower() not in hosts else NAME


def file_label(path: str, position: int, ending: str = "") -> FileLabel:
    """The last two parts of an included file's path. Site files are often named after their domain, so such names become a number.

    ending: a pattern for the end of the path, which is left out.
    """
    parts = PurePosixPath(re.sub(f"(?i){ending}$", "", path))
    suffix = parts.suffix if parts.suffix in (".conf", ".cfg", ".yml", ".yaml", ".toml", ".json") else ""
    stem = parts.name.removesuffix(suffix)
    folder = parts.parent.name
    is_plain = identifier(stem.lstrip("0123456789-_")) != NAME and len(stem) <= 40 and not _ENCODED_ADDRESS.search(stem)
    name = stem if is_plain else f"<file {position}>"
    label = FileLabel(f"{folder}/{name}{suffix}" if identifier(folder.removesuffix(".d")) != NAME else name + suffix)
    label.path = path
    return label


def example_address(index: int) -> str:
    """A documentation address (RFC 5737) that stands for the server at `index`."""
    return f"192.0.2.{index % 254 + 1}:{8080 + index // 254}"
