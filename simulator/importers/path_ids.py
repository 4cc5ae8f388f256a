"""Finds the IDs in request paths, by which logs and traces would otherwise have an endpoint for each request."""

import re

OTHER = "other"
"""The endpoint that stands for all that are not kept."""

_END = r"(?=[/=:|,._\s-]|$)"
_SEGMENT = re.compile(  # a whole path segment: number, UUID, hex or long token
    rf"/(?:\d++|[0-9a-fA-F]{{8}}-[0-9a-fA-F]{{4}}-[0-9a-fA-F-]{{22}}|[0-9a-fA-F]{{8,}}+|(?=[^/\s\d]*\d)[\w%~+-]{{20,}}+){_END}", re.M
)
_SEGMENT_PART = re.compile(rf"[0-9a-fA-F](?<=[=:|,._-].)(?:[0-9a-fA-F]{{7,}}+|(?<=\d)\d\d++){_END}", re.M)
"""Part of a path segment: item-12345, app.3f2a9c01.js. Matching the first character before the lookbehind is faster."""


def without_ids(paths: str) -> str:
    """Replace each ID in newline-separated `paths` with {id}."""
    return _SEGMENT_PART.sub("{id}", _SEGMENT.sub("/{id}", paths))
