"""Finds the Python files that import a file. It matches import statements as text, because parsing every file takes ten seconds."""

import re
from collections import defaultdict
from collections.abc import Iterable
from pathlib import Path

PACKAGES = ("distviz", "simulator", "tests")
STATEMENT = re.compile(r"^[ ]*(?:from ([\w.]+) import (\([^)]*\)|[^#\n]*)|import ([\w.]+))", re.MULTILINE)


class Importers:
    """The import graph of a checkout, from the imported module to the files that import it."""

    def __init__(self, root: Path):
        self._files: dict[str, set[str]] = defaultdict(set)
        for file in (file for package in PACKAGES for file in (root / package).rglob("*.py")):
            for package, names, module in STATEMENT.findall(file.read_text(encoding="utf-8", errors="replace")):
                for imported in [module] if module else [package, *(f"{package}.{name}" for name in re.findall(r"\w+", names))]:
                    self._files[imported].add(file.relative_to(root).as_posix())

    def of(self, paths: Iterable[str], within: str) -> set[str]:
        """The files below `within` that import one of `paths`, directly or through other files below `within`."""
        found: set[str] = set()
        pending = list(paths)
        while pending:
            module = pending.pop().removesuffix(".py").removesuffix("/__init__").replace("/", ".")
            new = {file for file in self._files.get(module, ()) if file.startswith(within)} - found
            found |= new
            pending += new
        return found
