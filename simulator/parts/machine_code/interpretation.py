"""A kernel in plain Python, for the time until there is machine code: the same functions, from the same source.

In a twin of each function the rules of the State stand as numbers, as in a lean kernel (lean.py), and so do all constants: Python drops
the branches that are never taken. Whole numbers are Python's, so casts to 64 bits fall away. What Python does better in its own way is in
REPLACED. The functions get the view of a Mirrored State (object_view.py).
"""

import ast
from collections.abc import Callable, Mapping
from functools import cache
from heapq import heappop, heappush
from importlib import import_module
from inspect import getsource
from math import floor
from types import CodeType, FunctionType, ModuleType
from typing import Any

import numpy as np

from simulator.engine import chance
from simulator.parts.machine_code import priority_queues
from simulator.parts.machine_code.lean import COMPARED
from simulator.parts.machine_code.marks import Dispatcher
from simulator.parts.machine_code.object_view import Match, Message


class Program:
    """The functions of a kernel for States with the same `rules`, by name. replaced: what stands for some of them, beside REPLACED."""

    def __init__(self, rules: Mapping[str, int], replaced: Mapping[Any, Callable[..., Any]]) -> None:
        self._rules = dict(rules)
        self._made: dict[Any, Any] = {**REPLACED, **replaced}

    def twin(self, function: Any) -> Any:
        """`function` as interpreted code has it. What it calls gets a twin when it is first called: most of the kernel never is."""
        if function in self._made:
            return self._made[function]
        known = function.__globals__
        code = _compiled(_Plain(function, self._rules).visit(_definition(function)), function)
        space: dict[str, Any] = {"__builtins__": __builtins__}
        for name in code.co_names:
            found = _found(known, name)
            if found is not None:
                space[name] = self._late(found, space, name) if _is_ours(found) else found
        made = self._made[function] = FunctionType(code, space, function.__name__, function.__defaults__)
        return made

    def _late(self, function: FunctionType, space: dict[str, Any], name: str) -> Callable[..., Any]:
        if function in self._made:
            return self._made[function]

        def call(*arguments: Any) -> Any:
            space[name] = self.twin(function)
            return space[name](*arguments)

        return call


def _found(known: dict[str, Any], name: str) -> Any:
    """What a name of a twin means; those that stood behind a module begin with its name there."""
    module, _dot, rest = name.partition("__")
    value = getattr(known[module], rest) if rest and isinstance(known.get(module), ModuleType) else known.get(name, SPOKEN.get(name))
    return value.py_func if isinstance(value, Dispatcher) else value


SPOKEN = {"floor": floor}


def _is_ours(value: Any) -> bool:
    return isinstance(value, FunctionType) and value.__module__ != chance.__name__


class _Plain(ast.NodeTransformer):
    """Writes constants where their names stand, and leaves out what only compiled code needs."""

    def __init__(self, function: FunctionType, rules: dict[str, int]) -> None:
        self._known, self._rules, self._local = function.__globals__, rules, {*function.__code__.co_varnames}

    def visit_Name(self, node: ast.Name) -> ast.AST:
        value = None if node.id in self._local else self._known.get(node.id)
        return _constant(value, node) if isinstance(node.ctx, ast.Load) else node

    def visit_Attribute(self, node: ast.Attribute) -> ast.AST:
        if node.attr in self._rules and _is_rules(node.value):
            return ast.copy_location(ast.Constant(self._rules[node.attr]), node)
        named = node.value.id if isinstance(node.value, ast.Name) else ""
        if isinstance(module := self._known.get(named), ModuleType):
            return _constant(getattr(module, node.attr), ast.copy_location(ast.Name(f"{named}__{node.attr}", ast.Load()), node))
        return self.generic_visit(node)

    def visit_Call(self, node: ast.Call) -> ast.AST:
        named = node.func.attr if isinstance(node.func, ast.Attribute) else getattr(node.func, "id", "")
        if named in ("uint64", "int64"):
            return self.visit(node.args[0])
        if named == "floor":
            node.func = ast.copy_location(ast.Name("floor", ast.Load()), node.func)
        if named == "sum":
            assert isinstance(node.func, ast.Attribute)
            node.args, node.func = [node.func.value], ast.copy_location(ast.Name("sum", ast.Load()), node.func)
        if named == "before":  # the events' order is that of (time, sequence)
            ours, theirs = (ast.copy_location(ast.Tuple(node.args[place:place + 2], ast.Load()), node) for place in (0, 2))
            return self.visit(ast.copy_location(ast.Compare(ours, [ast.Lt()], [theirs]), node))
        return self.generic_visit(node)

    def visit_Compare(self, node: ast.Compare) -> ast.AST:
        self.generic_visit(node)
        compared, left, right = COMPARED.get(type(node.ops[0])), node.left, node.comparators[0]
        if compared and isinstance(left, ast.Constant) and isinstance(right, ast.Constant):
            return ast.copy_location(ast.Constant(compared(left.value, right.value)), node)  # type: ignore[arg-type]
        return node

    def visit_Subscript(self, node: ast.Subscript) -> ast.AST:
        self.generic_visit(node)
        if isinstance(node.slice, ast.Tuple):  # a buffer has no rows, so the rows are buffers
            *places, last = node.slice.elts
            for place in places:
                node.value = ast.copy_location(ast.Subscript(node.value, place, ast.Load()), node)
            node.slice = last
        return node


def _is_rules(node: ast.expr) -> bool:
    """Whether that is `rules`, or `s.rules[0]`."""
    if isinstance(node, ast.Subscript):
        return isinstance(node.value, ast.Attribute) and node.value.attr == "rules"
    return isinstance(node, ast.Name) and node.id == "rules"


def _constant(value: Any, node: ast.expr) -> ast.AST:
    """`value` in place of `node` where it is a number."""
    if isinstance(value, np.generic):
        value = value.item()
    return ast.copy_location(ast.Constant(value), node) if isinstance(value, (int, float)) else node


@cache
def _sources(module: str) -> dict[str, str]:
    """The source of each function of a module, in its place: a trace of calls shows the right lines."""
    source = getsource(import_module(module))
    lines = source.splitlines()
    return {one.name: "\n" * (one.lineno - 1) + "\n".join(lines[one.lineno - 1:one.end_lineno])
            for one in ast.parse(source).body if isinstance(one, ast.FunctionDef)}


def _definition(function: FunctionType) -> ast.Module:
    return ast.parse(_sources(function.__module__)[function.__name__])


def _compiled(definition: ast.Module, function: FunctionType) -> CodeType:
    whole = compile(definition, function.__code__.co_filename, "exec")
    return next(part for part in whole.co_consts if isinstance(part, CodeType) and part.co_name == function.__name__)


def _tree_set(tree: Any, slot: int, time: int, sequence: int) -> None:
    index, ours = slot + (len(tree) >> 1), Match(time, sequence, slot)
    tree[index] = ours
    while index > 1:
        theirs = tree[index ^ 1]
        if theirs[0] < ours[0] or (theirs[0] == ours[0] and theirs[1] < ours[1]):
            ours = theirs
        index >>= 1
        tree[index] = ours


def _heap_push(heap: Any, size: int, time: int, sequence: int, what: int, kind: int) -> None:
    heappush(heap, Message(time, sequence, what, kind))


def _heap_drop(heap: Any, size: int) -> None:
    heappop(heap)


REPLACED: dict[Any, Callable[..., Any]] = {
    priority_queues.tree_set.py_func: _tree_set, priority_queues.heap_push.py_func: _heap_push,
    priority_queues.heap_drop.py_func: _heap_drop,
}
