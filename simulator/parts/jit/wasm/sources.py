"""Finds the syntax tree of a function. Each file is parsed once, which is several times faster than `inspect.getsource`."""

import ast
import linecache
from collections.abc import Iterator
from types import CodeType, FunctionType

from simulator.parts.jit.wasm.values import UnsupportedError


class Sources:
    """The files that one compilation reads. It may change their syntax trees."""

    def __init__(self) -> None:
        self._texts: dict[str, str] = {}
        self._definitions: dict[str, dict[int, ast.FunctionDef]] = {}

    def find_definition(self, function: FunctionType, verify: bool) -> ast.FunctionDef:
        """verify: also check that the file still has the code that was imported from it, since users edit theirs while distviz runs."""
        code, path = function.__code__, function.__code__.co_filename
        if path not in self._texts:
            linecache.checkcache(path)
            self._texts[path] = "".join(linecache.getlines(path, function.__globals__))
            self._definitions[path] = dict(_list_definitions(ast.parse(self._texts[path])))
        definition = self._definitions[path].get(code.co_firstlineno)
        is_edited = verify and code not in _list_code(compile(self._texts[path], path, "exec", dont_inherit=True))
        if definition is None or definition.name != code.co_name or is_edited:
            raise UnsupportedError(f"{function.__qualname__}, whose source is not in {path}")
        return definition


def _list_definitions(scope: ast.Module | ast.FunctionDef) -> Iterator[tuple[int, ast.FunctionDef]]:
    """Each with its first line as bytecode counts it, which is that of its first decorator."""
    for node in scope.body:
        if isinstance(node, ast.FunctionDef):
            yield (node.decorator_list[0].lineno if node.decorator_list else node.lineno), node
            yield from _list_definitions(node)


def _list_code(code: CodeType) -> Iterator[CodeType]:
    yield code
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from _list_code(constant)
