"""Finds the syntax tree of a function. Each file is parsed once, which is several times faster than `inspect.getsource`."""

import ast
import linecache
from collections.abc import Iterator
from functools import lru_cache
from types import CodeType, FunctionType

from simulator.parts.jit.wasm.values import UnsupportedError


class Sources:
    """The files that one compilation reads. It may change their syntax trees."""

    def __init__(self) -> None:
        self._files: dict[str, tuple[dict[int, ast.FunctionDef], frozenset[CodeType]]] = {}

    def find_definition(self, function: FunctionType) -> ast.FunctionDef:
        """Raises UnsupportedError if the file is missing, or no longer has the code that was imported from it."""
        code = function.__code__
        if code.co_filename not in self._files:
            linecache.checkcache(code.co_filename)
            source = "".join(linecache.getlines(code.co_filename, function.__globals__))
            self._files[code.co_filename] = dict(_list_definitions(ast.parse(source))), _compile_all(source)
        definitions, current_code = self._files[code.co_filename]
        if code not in current_code or code.co_firstlineno not in definitions:
            raise UnsupportedError(f"{function.__qualname__}, whose source is not in {code.co_filename}")
        return definitions[code.co_firstlineno]


def _list_definitions(scope: ast.Module | ast.FunctionDef) -> Iterator[tuple[int, ast.FunctionDef]]:
    """Each with its first line as bytecode counts it, which is that of its first decorator."""
    for node in scope.body:
        if isinstance(node, ast.FunctionDef):
            yield (node.decorator_list[0].lineno if node.decorator_list else node.lineno), node
            yield from _list_definitions(node)


@lru_cache(maxsize=16)  # all strategies use the same few files
def _compile_all(source: str) -> frozenset[CodeType]:
    return frozenset(_list_code(compile(source, "", "exec", dont_inherit=True)))


def _list_code(code: CodeType) -> Iterator[CodeType]:
    yield code
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from _list_code(constant)
