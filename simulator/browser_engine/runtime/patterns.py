"""Lists of files and folders, written as text."""

import re
from collections.abc import Callable


def matcher(patterns: str) -> Callable[[str], bool]:
    """A test for paths. Each word of `patterns` is a file, a folder or a module without ".py", and `*` matches any text."""
    expression = re.compile(f"(?:{'|'.join(re.escape(word) for word in patterns.split())})(?:\\.py|/.*)?".replace("\\*", ".*"))
    return lambda path: expression.fullmatch(path) is not None
