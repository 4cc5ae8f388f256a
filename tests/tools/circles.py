"""Finds import cycles between Python modules, including imports inside functions."""

import ast
from graphlib import CycleError, TopologicalSorter
from pathlib import Path

from simulator.conformance.syntax import walk


def circle(package: Path, below: str = "", with_annotations: bool = False) -> list[str]:
    """The modules of one import cycle in `package`, or in its folder `below`, with the first repeated at the end; [] if there is none."""
    files = {_name(file, package.parent): file for file in sorted((package / below).rglob("*.py"))}
    graph = {name: _imported(file, files, with_annotations) - {name} for name, file in files.items()}
    try:
        TopologicalSorter(graph).prepare()
    except CycleError as error:
        return error.args[1][::-1]
    return []


def _name(file: Path, root: Path) -> str:
    return ".".join(file.relative_to(root).with_suffix("").parts).removesuffix(".__init__")


def _imported(file: Path, known: dict[str, Path], with_annotations: bool) -> set[str]:
    """The modules that `file` imports. `from package import name` counts as the module `name` if there is one, else as the package.

    Imports under `if TYPE_CHECKING` never run, and count only `with_annotations`: a node's helper functions need them to name its type.
    """
    found, tree = set(), ast.parse(file.read_text(encoding="utf-8"))
    if not with_annotations:
        tree.body = [node for node in tree.body if not (isinstance(node, ast.If) and ast.unparse(node.test) == "TYPE_CHECKING")]
    for node in walk(tree):
        if isinstance(node, ast.Import):
            found |= {name.name for name in node.names}
        elif isinstance(node, ast.ImportFrom) and node.module:
            inside = {f"{node.module}.{name.name}" for name in node.names}
            found |= {name if name in known else node.module for name in inside}
    return found & known.keys()
