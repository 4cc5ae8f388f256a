"""Finds import cycles between Python modules, including imports inside functions and under `if TYPE_CHECKING`."""

import ast
from collections.abc import Container
from graphlib import CycleError, TopologicalSorter
from pathlib import Path

from simulator.conformance.syntax import walk


def circle(package: Path, ignored: Container[tuple[str, str]] = ()) -> list[str]:
    """The modules of one import cycle in `package`, with the first repeated at the end; [] if there is none.

    ignored: (importer, imported) pairs that do not count.
    """
    files = {_name(file, package.parent): file for file in sorted(package.rglob("*.py"))}
    graph = {name: {other for other in _imported(file, files) - {name} if (name, other) not in ignored} for name, file in files.items()}
    try:
        TopologicalSorter(graph).prepare()
    except CycleError as error:
        return error.args[1][::-1]
    return []


def _name(file: Path, root: Path) -> str:
    return ".".join(file.relative_to(root).with_suffix("").parts).removesuffix(".__init__")


def _imported(file: Path, known: dict[str, Path]) -> set[str]:
    """The modules that `file` imports. `from package import name` counts as the module `name` if there is one, else as the package."""
    found = set()
    for node in walk(ast.parse(file.read_text(encoding="utf-8"))):
        if isinstance(node, ast.Import):
            found |= {name.name for name in node.names}
        elif isinstance(node, ast.ImportFrom) and node.module:
            inside = {f"{node.module}.{name.name}" for name in node.names}
            found |= {name if name in known else node.module for name in inside}
    return found & known.keys()
