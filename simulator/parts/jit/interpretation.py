"""Runs a kernel in plain Python, from the same source, for strategies and platforms that no compiler supports.

Each function is translated before its first call. Rules (lean.py), constants and members of enumerations become literals, so Python drops
dead branches and looks up no names. Casts to 64 bits are removed, because Python's integers are used. REPLACED holds the functions that
have a faster equivalent in Python. Translated functions take the view of a Mirrored State (object_view.py).
"""

import ast
from collections.abc import Callable, Mapping
from enum import EnumType
from functools import cache
from heapq import heappop, heappush
from importlib import import_module
from inspect import getsource
from math import floor
from types import CodeType, FunctionType, ModuleType
from typing import TypeVar, cast

import numpy as np

from simulator.engine import chance
from simulator.parts.jit import priority_queues
from simulator.parts.jit.inner import python_function
from simulator.parts.jit.lean import fold_comparison
from simulator.parts.jit.marks import Dispatcher
from simulator.parts.jit.object_view import HeapNode, TreeNode

R = TypeVar("R")
Function = Callable[..., object]
"""A kernel function of any signature."""
_IMPLICIT_GLOBALS = {"floor": floor}


class Program:
    """The translated functions of a kernel, for States with the same `rules`. replaced: substitutes in addition to REPLACED."""

    def __init__(self, rules: Mapping[str, int], replaced: Mapping[Function, Function]) -> None:
        self._rules = dict(rules)
        self._translated: dict[Function, Function] = {**REPLACED, **replaced}

    def translated(self, function: Callable[..., R]) -> Callable[..., R]:
        """The translation of `function`, which takes views in place of arrays. Callees are translated lazily: most are never called."""
        if function not in self._translated:
            self._translated[function] = self._translate(python_function(function))
        return cast(Callable[..., R], self._translated[function])

    def _translate(self, function: FunctionType) -> FunctionType:
        code = _compiled(_Translator(function, self._rules).visit(_definition(function)), function)
        namespace: dict[str, object] = {"__builtins__": __builtins__}
        for name in code.co_names:
            value = _resolve(function.__globals__, name)
            if isinstance(value, FunctionType) and value.__module__ != chance.__name__:
                namespace[name] = self._lazy(value, namespace, name)
            elif value is not None:
                namespace[name] = value
        return FunctionType(code, namespace, function.__name__, function.__defaults__)

    def _lazy(self, function: FunctionType, namespace: dict[str, object], name: str) -> Function:
        """A stub that translates `function` on its first call, and replaces itself in the caller's namespace."""
        if function in self._translated:
            return self._translated[function]

        def stub(*arguments: object) -> object:
            namespace[name] = translated = self.translated(function)
            return translated(*arguments)

        return stub


def _resolve(namespace: Mapping[str, object], name: str) -> object:
    """The value of a global name in translated code, where `module.attribute` has become `module__attribute`."""
    module, _separator, attribute = name.partition("__")
    if attribute and isinstance(namespace.get(module), ModuleType):
        value = getattr(namespace[module], attribute)
    else:
        value = namespace.get(name, _IMPLICIT_GLOBALS.get(name))
    return value.py_func if isinstance(value, Dispatcher) else value


class _Translator(ast.NodeTransformer):
    """Replaces constants by their values, and removes what only compiled code needs."""

    def __init__(self, function: FunctionType, rules: dict[str, int]) -> None:
        self._globals, self._rules, self._locals = function.__globals__, rules, {*function.__code__.co_varnames}

    def _global(self, node: ast.expr) -> object:
        """The value of `node` if it is a global name, else None."""
        return self._globals.get(node.id) if isinstance(node, ast.Name) and node.id not in self._locals else None

    def visit_Name(self, node: ast.Name) -> ast.AST:
        return _literal(self._global(node), node) if isinstance(node.ctx, ast.Load) else node

    def visit_Attribute(self, node: ast.Attribute) -> ast.AST:
        if node.attr in self._rules and _is_rules(node.value):
            return ast.copy_location(ast.Constant(self._rules[node.attr]), node)
        owner = self._global(node.value)
        if isinstance(owner, EnumType):
            return _literal(getattr(owner, node.attr).value, node)
        if isinstance(owner, ModuleType):
            flattened = ast.Name(f"{ast.unparse(node.value)}__{node.attr}", ast.Load())
            return _literal(getattr(owner, node.attr), ast.copy_location(flattened, node))
        return self.generic_visit(node)

    def visit_Call(self, node: ast.Call) -> ast.AST:
        name = node.func.attr if isinstance(node.func, ast.Attribute) else getattr(node.func, "id", "")
        if name in ("uint64", "int64"):
            return self.visit(node.args[0])
        if name == "floor":
            node.func = ast.copy_location(ast.Name("floor", ast.Load()), node.func)
        if name == "sum":
            assert isinstance(node.func, ast.Attribute)
            node.args, node.func = [node.func.value], ast.copy_location(ast.Name("sum", ast.Load()), node.func)
        if name == "before":  # priority_queues.before: events are ordered by (time, sequence)
            left, right = (ast.copy_location(ast.Tuple(node.args[start : start + 2], ast.Load()), node) for start in (0, 2))
            return self.visit(ast.copy_location(ast.Compare(left, [ast.Lt()], [right]), node))
        return self.generic_visit(node)

    def visit_Compare(self, node: ast.Compare) -> ast.AST:
        self.generic_visit(node)
        right = node.comparators[0]
        return fold_comparison(node, right.value) if isinstance(right, ast.Constant) else node

    def visit_Subscript(self, node: ast.Subscript) -> ast.AST:
        self.generic_visit(node)
        if isinstance(node.slice, ast.Tuple):  # a[i, j] becomes a[i][j]: views are nested rows of one-dimensional buffers
            *outer, last = node.slice.elts
            for index in outer:
                node.value = ast.copy_location(ast.Subscript(node.value, index, ast.Load()), node)
            node.slice = last
        return node


def _is_rules(node: ast.expr) -> bool:
    """Whether the expression is `rules` or `s.rules[0]`."""
    if isinstance(node, ast.Subscript):
        return isinstance(node.value, ast.Attribute) and node.value.attr == "rules"
    return isinstance(node, ast.Name) and node.id == "rules"


def _literal(value: object, node: ast.expr) -> ast.AST:
    """A literal in place of `node` if `value` is a number, else `node`."""
    if isinstance(value, np.generic):
        value = value.item()
    return ast.copy_location(ast.Constant(value), node) if isinstance(value, (int, float)) else node


@cache
def _sources(module: str) -> dict[str, str]:
    """The source of each function of a module, padded with blank lines so that tracebacks show the right line numbers."""
    source = getsource(import_module(module))
    lines = source.splitlines()
    return {
        node.name: "\n" * (node.lineno - 1) + "\n".join(lines[node.lineno - 1 : node.end_lineno])
        for node in ast.parse(source).body
        if isinstance(node, ast.FunctionDef)
    }


def _definition(function: FunctionType) -> ast.Module:
    return ast.parse(_sources(function.__module__)[function.__name__])


def _compiled(definition: ast.Module, function: FunctionType) -> CodeType:
    module = compile(definition, function.__code__.co_filename, "exec")
    return next(constant for constant in module.co_consts if isinstance(constant, CodeType) and constant.co_name == function.__name__)


def _tree_set(tree: list[TreeNode], slot: int, time: int, sequence: int) -> None:
    index, winner = slot + (len(tree) >> 1), TreeNode(time, sequence, slot)
    tree[index] = winner
    while index > 1:
        sibling = tree[index ^ 1]
        if sibling[0] < winner[0] or (sibling[0] == winner[0] and sibling[1] < winner[1]):
            winner = sibling
        index >>= 1
        tree[index] = winner


def _heap_push(heap: list[HeapNode], size: int, time: int, sequence: int, what: int, kind: int) -> None:
    heappush(heap, HeapNode(time, sequence, what, kind))


def _heap_drop(heap: list[HeapNode], size: int) -> None:
    heappop(heap)


REPLACED: dict[Function, Function] = {
    priority_queues.tree_set.py_func: _tree_set,
    priority_queues.heap_push.py_func: _heap_push,
    priority_queues.heap_drop.py_func: _heap_drop,
}
