"""A lean kernel, made from the same source as the whole: what never happens is not compiled.

In a twin of each function the values of settled rules stand where their names were, so that Python itself drops the branches that are never
taken, and with them all that only these call. A kernel reads its rules as `rules.name` or `s.rules[0].name`.
"""

import ast
import dis
import operator
from collections.abc import Callable
from functools import cache
from inspect import getsource
from textwrap import dedent
from types import CodeType, FunctionType
from typing import Any

from simulator.parts.machine_code.inner import inline, plain
from simulator.parts.machine_code.marks import Dispatcher

Rules = tuple[tuple[str, int], ...]
"""Names of rules that never change, and their values."""
COMPARED: dict[type[ast.cmpop], Callable[[int, int], bool]] = {ast.Eq: operator.eq, ast.Gt: operator.gt, ast.Lt: operator.lt}


class _Settled(ast.NodeTransformer):
    """Writes the values of settled rules where they are read, and what comes of comparing them."""

    def __init__(self, known: dict[str, Any], rules: Rules) -> None:
        self.known, self.rules = known, dict(rules)

    def visit_Attribute(self, node: ast.Attribute) -> ast.AST:
        if node.attr in self.rules and ast.unparse(node.value) in ("rules", "s.rules[0]"):
            return ast.copy_location(ast.Constant(self.rules[node.attr]), node)
        return self.generic_visit(node)

    def visit_Compare(self, node: ast.Compare) -> ast.AST:
        self.generic_visit(node)
        compared, right = COMPARED.get(type(node.ops[0])), node.comparators[0]
        limit = self.known.get(right.id) if isinstance(right, ast.Name) else getattr(right, "value", None)
        if compared and isinstance(node.left, ast.Constant) and isinstance(limit, int):
            return ast.copy_location(ast.Constant(compared(node.left.value, limit)), node)  # type: ignore[arg-type]
        return node


@cache
def lean(function: Any, rules: Rules) -> Any:
    """The twin of a function that only compiled code calls, for a State with these rules."""
    return (inline if function.targetoptions.get("forceinline") else plain)(twin(function.py_func, rules))


def twin(function: Any, rules: Rules) -> FunctionType:
    """`function` as a lean kernel has it, not yet compiled."""
    known = function.__globals__
    tree = ast.parse(dedent(getsource(function)))
    definition = tree.body[0]
    assert isinstance(definition, ast.FunctionDef)
    definition.decorator_list = []
    whole = compile(ast.fix_missing_locations(_Settled(known, rules).visit(tree)), function.__code__.co_filename, "exec")
    code = next(part for part in whole.co_consts if isinstance(part, CodeType) and part.co_name == definition.name)
    called = [step.argval for step in dis.get_instructions(code) if step.opname == "LOAD_GLOBAL"]
    inner = {name: lean(known[name], rules) for name in called if isinstance(known.get(name), Dispatcher)}
    made = FunctionType(code, known | inner, function.__name__, function.__defaults__)
    made.__module__ = function.__module__
    made.__qualname__ = f"lean_{len(rules)}.{function.__qualname__}"  # no two kernels may have functions of the same name
    return made
