"""The source code of a system or strategy, and the lines that findings point to."""

import ast
import linecache
import sys
import sysconfig
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property
from inspect import unwrap
from pathlib import Path
from traceback import walk_tb
from types import CodeType, FunctionType

from simulator.conformance.report import Location
from simulator.conformance.syntax import dotted, last_name, walk
from simulator.custom_systems.files import imported_modules

MUTATORS = frozenset(
    {
        "append",
        "appendleft",
        "add",
        "clear",
        "discard",
        "extend",
        "insert",
        "pop",
        "popitem",
        "popleft",
        "remove",
        "reverse",
        "setdefault",
        "sort",
        "update",
    }
)
DEFINITIONS = (ast.ClassDef, ast.FunctionDef)


@dataclass
class SourceFile:
    """A module or notebook cell. `only` names the definitions that belong to the system if the file also holds other code."""

    path: str
    namespace: Mapping[str, object]
    only: frozenset[str] | None = None

    @cached_property
    def lines(self) -> list[str]:
        """Empty if the source is not available."""
        linecache.checkcache(self.path)
        if Path(self.path).is_file():  # the cache misses an edit that keeps the size and the time stamp
            return Path(self.path).read_text(encoding="utf-8-sig", errors="replace").split("\n")
        return "".join(linecache.getlines(self.path)).split("\n")

    @cached_property
    def tree(self) -> ast.Module:
        """The whole file. Empty if it is not plain Python."""
        try:
            return ast.parse("\n".join(self.lines))
        except (SyntaxError, ValueError):
            return ast.Module([], [])

    @cached_property
    def statements(self) -> list[ast.stmt]:
        """The system's part of the file, without an `if __name__ == "__main__"` block."""
        if self.only is not None:
            return list(_outermost(self.tree, self.only))
        return [node for node in self.tree.body if not (isinstance(node, ast.If) and "__name__" in ast.unparse(node.test))]

    @cached_property
    def nodes(self) -> list[ast.AST]:
        """Every syntax node of `statements`."""
        return [node for statement in self.statements for node in walk(statement)]

    def at(self, where: ast.AST | int) -> Location:
        """The location of a syntax node or a line number."""
        line = where if isinstance(where, int) else getattr(where, "lineno", 1)
        return Location(self.path, line, self.lines[line - 1].strip() if 0 < line <= len(self.lines) else "")

    def value_of(self, node: ast.AST | None) -> object:
        """The value of a literal or of a global name, or None."""
        if isinstance(node, ast.Name):
            return self.namespace.get(node.id)
        return node.value if isinstance(node, ast.Constant) else None


class Source:
    """The files of one system or strategy. `entry` is its decorated function."""

    def __init__(self, entry: Callable[..., object], files: list[SourceFile]) -> None:
        self.entry, self.files = entry, files
        self._by_path = {file.path: file for file in files}

    @classmethod
    def of_module(cls, entry: Callable[..., object], package: str) -> "Source":
        """The imported modules of `package`, and the files beside it that they import."""
        names = _modules_of(package)
        for name in names if _is_in_a_folder(package) else ():  # the list grows during iteration
            names += [
                other
                for top in imported_modules(_file_of(name).nodes)
                if _root(top) == _root(package)
                for other in _modules_of(top)
                if other not in names
            ]
        return cls(entry, [_file_of(name) for name in names])

    @classmethod
    def of_objects(cls, entry: Callable[..., object], roots: Iterable[object]) -> "Source":
        """The functions and classes that `roots` use in the module of `entry`, which is a script, a test or a notebook."""
        found = _reachable([entry, *roots], entry.__module__)
        names = frozenset(item.__name__ for item in found)
        files = {item.__code__.co_filename: item.__globals__ for item in found if isinstance(item, FunctionType)}
        return cls(entry, [SourceFile(path, namespace, names) for path, namespace in files.items()])

    @cached_property
    def text(self) -> str:
        """The text of all files."""
        return "\n".join(line for file in self.files for line in file.lines)

    def nodes(self) -> Iterator[tuple[SourceFile, ast.AST]]:
        """Every syntax node with its file."""
        return ((file, node) for file in self.files for node in file.nodes)

    def has(self, path: str) -> bool:
        """Whether a file name, as it appears in a code object, is one of these files."""
        return path in self._by_path

    def at(self, path: str, line: int) -> Location:
        """The location of a line in any file."""
        return (self._by_path.get(path) or SourceFile(path, {})).at(line)

    def function(self, function: object) -> Location | None:
        """The first line of a function."""
        code = getattr(unwrap(function), "__code__", None) if callable(function) else None
        return self.at(code.co_filename, code.co_firstlineno) if code else None

    def keyword(self, name: str) -> Location | None:
        """A keyword of the decorator that registers the system, or else the decorator itself."""
        start = self.function(self.entry)
        if start is None or not self.has(start.file):
            return start
        file = self._by_path[start.file]
        calls = [
            call
            for node in file.nodes
            if isinstance(node, ast.FunctionDef) and node.name == self.entry.__name__
            for call in node.decorator_list
            if isinstance(call, ast.Call)
        ]
        return next((file.at(word) for call in calls for word in call.keywords if word.arg == name), start)

    def definition(self, name: str, owner: str = "") -> Location | None:
        """The first line that defines or assigns `name`, preferably in the class `owner`."""
        return self._first(lambda node: _defines(node, name), owner)

    def collection(self, name: str, owner: str = "") -> Location | None:
        """The first line that gives `name` a list or a set, or else its definition."""
        return self._first(lambda node: _assigns_collection(node, name), owner) or self.definition(name, owner)

    def mutation(self, name: str, owner: str = "") -> Location | None:
        """The first line that changes the value of `name` in place or declares it global, or else its definition."""
        return self._first(lambda node: _mutates(node, name), owner) or self.definition(name, owner)

    def raised_at(self, error: BaseException) -> Location | None:
        """The innermost line of the traceback that is in these files."""
        frames = [(frame.f_code, line) for frame, line in walk_tb(error.__traceback__) if self.has(frame.f_code.co_filename)]
        return self.at(frames[-1][0].co_filename, frames[-1][1] or frames[-1][0].co_firstlineno) if frames else None

    def _first(self, matches: Callable[[ast.AST], bool], owner: str) -> Location | None:
        classes = [(file, node) for file, node in self.nodes() if isinstance(node, ast.ClassDef) and node.name == owner]
        for scope in ([(file, inner) for file, node in classes for inner in walk(node)], self.nodes()):
            if found := [file.at(node) for file, node in scope if matches(node)]:
                return min(found)
        return None


def functions_of(kind: type) -> Iterator[FunctionType]:
    """The methods that the class itself defines."""
    members = [getattr(member, "__func__", None) or getattr(member, "fget", member) for member in vars(kind).values()]
    return (function for member in members if callable(member) and isinstance(function := unwrap(member), FunctionType))


def names_in(code: CodeType) -> Iterator[str]:
    """The global and attribute names that a function uses, also in the functions inside it."""
    yield from code.co_names
    for inner in code.co_consts:
        if isinstance(inner, CodeType):
            yield from names_in(inner)


def _modules_of(package: str) -> list[str]:
    return [
        name
        for name, module in sorted(sys.modules.items())
        if f"{name}.".startswith(f"{package}.") and str(getattr(module, "__file__", "")).endswith(".py")
    ]


def _file_of(module: str) -> SourceFile:
    return SourceFile(str(sys.modules[module].__file__), vars(sys.modules[module]))


def _root(module: str) -> Path | None:
    """The folder from which a top-level module or package of the user's was imported."""
    file = getattr(sys.modules.get(module), "__file__", None)
    if file is None or module in ("simulator", "distviz"):
        return None
    return Path(file).parents[Path(file).name == "__init__.py"]


def _is_in_a_folder(package: str) -> bool:
    """False for an installed package, whose neighbours are unrelated libraries."""
    root = None if "." in package else _root(package)
    return root is not None and root.name not in ("site-packages", "dist-packages") and str(root) != sysconfig.get_path("purelib")


def _reachable(items: list[object], module: str) -> list[FunctionType | type]:
    found: list[FunctionType | type] = []
    for item in items:  # the list grows during iteration
        if not isinstance(item, (FunctionType, type)) or item.__module__ != module or item in found:
            continue
        found.append(item)
        if isinstance(item, type):
            items += [*item.__bases__, *functions_of(item)]
        else:
            items += [item.__globals__.get(name) for name in names_in(item.__code__)]
    return found


def _outermost(node: ast.AST, names: frozenset[str]) -> Iterator[ast.stmt]:
    for child in ast.iter_child_nodes(node):
        if isinstance(child, DEFINITIONS) and child.name in names:
            yield child
        elif not isinstance(child, ast.ClassDef):
            yield from _outermost(child, names)


def _defines(node: ast.AST, name: str) -> bool:
    if isinstance(node, DEFINITIONS):
        return node.name == name
    return isinstance(node, (ast.Name, ast.Attribute)) and isinstance(node.ctx, ast.Store) and last_name(node) == name


def _assigns_collection(node: ast.AST, name: str) -> bool:
    if not isinstance(node, (ast.Assign, ast.AnnAssign)) or not any(_defines(part, name) for part in walk(node)):
        return False
    return any(
        isinstance(part, (ast.List, ast.ListComp, ast.Set, ast.SetComp)) or last_name(part) in ("list", "set", "sorted")
        for part in (walk(node.value) if node.value else ())
    )


def _mutates(node: ast.AST, name: str) -> bool:
    if isinstance(node, ast.Global):
        return name in node.names
    if isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute) and node.func.attr in MUTATORS:
        return _is_part_of(node.func.value, name)
    if isinstance(node, ast.Call) and dotted(node.func) == "next" and node.args:
        return _is_part_of(node.args[0], name)
    if isinstance(node, ast.AugAssign):
        return last_name(node.target) == name
    return isinstance(node, (ast.Subscript, ast.Attribute)) and not isinstance(node.ctx, ast.Load) and _is_part_of(node.value, name)


def _is_part_of(node: ast.AST, name: str) -> bool:
    return last_name(node) == name or (isinstance(node, (ast.Subscript, ast.Attribute)) and _is_part_of(node.value, name))
