"""Specializes a kernel for options that are constant during a run, so that unused features are not compiled.

Each function is rebuilt from its source with the values of these options ("rules") in place of their names. Python's compiler then drops
the dead branches, and with them the functions that only those branches call. A kernel reads rules as `rules.name` or `s.rules[0].name`.
"""

import ast
import dis
import operator
from collections.abc import Callable, Mapping
from functools import cache
from inspect import getsource
from textwrap import dedent
from types import CodeType, FunctionType

from simulator.parts.jit.inner import inline, plain, python_function
from simulator.parts.jit.marks import Dispatcher

Rules = tuple[tuple[str, int], ...]
"""The names and values of the rules that are constant."""
_COMPARISONS: dict[type[ast.cmpop], Callable[[float, float], bool]] = {
    ast.Eq: operator.eq,
    ast.NotEq: operator.ne,
    ast.Gt: operator.gt,
    ast.Lt: operator.lt,
}


def fold_comparison(node: ast.Compare, right: object) -> ast.expr:
    """The result of a comparison of a numeric literal with the number `right`; any other comparison is returned unchanged."""
    compare, left = _COMPARISONS.get(type(node.ops[0])), node.left.value if isinstance(node.left, ast.Constant) else None
    if compare and len(node.ops) == 1 and isinstance(left, (int, float)) and isinstance(right, (int, float)):
        return ast.copy_location(ast.Constant(compare(left, right)), node)
    return node


def fold_rules(definition: ast.FunctionDef, namespace: Mapping[str, object], rules: Rules) -> None:
    """Put the values of the rules into a function's syntax tree. namespace: the function's globals."""
    _RuleFolder(namespace, rules).visit(definition)


class _RuleFolder(ast.NodeTransformer):
    """Replaces constant rules by their values, and evaluates comparisons of them."""

    def __init__(self, namespace: Mapping[str, object], rules: Rules) -> None:
        self._namespace, self._rules = namespace, dict(rules)

    def visit_Attribute(self, node: ast.Attribute) -> ast.AST:
        if node.attr in self._rules and ast.unparse(node.value) in ("rules", "s.rules[0]"):
            return ast.copy_location(ast.Constant(self._rules[node.attr]), node)
        return self.generic_visit(node)

    def visit_Compare(self, node: ast.Compare) -> ast.AST:
        self.generic_visit(node)
        right = node.comparators[0]
        return fold_comparison(node, self._namespace.get(right.id) if isinstance(right, ast.Name) else getattr(right, "value", None))


@cache
def _specialize_inner(function: "Dispatcher[..., object]", rules: Rules) -> "Dispatcher[..., object]":
    return (inline if function.forceinline else plain)(specialize(function, rules))


def specialize(function: Callable[..., object], rules: Rules) -> FunctionType:
    """An undecorated copy of `function` that is specialized for these rules, as are all its callees."""
    original = python_function(function)
    namespace = original.__globals__
    tree = ast.parse(dedent(getsource(original)))
    definition = tree.body[0]
    assert isinstance(definition, ast.FunctionDef)
    definition.decorator_list = []
    fold_rules(definition, namespace, rules)
    module = compile(ast.fix_missing_locations(tree), original.__code__.co_filename, "exec")
    code = next(constant for constant in module.co_consts if isinstance(constant, CodeType) and constant.co_name == definition.name)
    used = [instruction.argval for instruction in dis.get_instructions(code) if instruction.opname == "LOAD_GLOBAL"]
    callees = {name: _specialize_inner(namespace[name], rules) for name in used if isinstance(namespace.get(name), Dispatcher)}
    copy = FunctionType(code, namespace | callees, original.__name__, original.__defaults__)
    copy.__module__ = original.__module__
    copy.__qualname__ = f"lean_{len(rules)}.{original.__qualname__}"  # symbol names must differ between kernels
    return copy
