"""The names of components: text in any script, without the separators of links ("a-0->b-0") and partitions ("a-0,b-0|c-0")."""

import re
from collections.abc import Collection

MAX_NAME_LENGTH = 40
_SEPARATORS = {"->": "→", ",": ";", "|": "/"}
_CONTROLS = re.compile(r"[\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069\ufeff\ud800-\udfff]+")
"""Control characters, line breaks, and the marks that change the direction of the text around a name."""


def valid_name(text: str, taken: Collection[str] = ()) -> str:
    """The valid name that is closest to `text` and not in `taken`. A valid name that is free stays as it is."""
    name = _CONTROLS.sub(" ", text)
    for separator, replacement in _SEPARATORS.items():
        name = name.replace(separator, replacement)
    stem = name = name.strip()[:MAX_NAME_LENGTH].rstrip() or "component"
    number = 1
    while name in taken:
        number += 1
        name = f"{stem[: MAX_NAME_LENGTH - len(str(number)) - 1].rstrip()} {number}"
    return name
