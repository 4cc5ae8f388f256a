"""Evaluates a lesson's expressions: Python syntax on JSON values, without attributes, methods or statements."""

import ast
import math
import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import lru_cache, partial
from statistics import fmean

from simpleeval import EvalWithCompoundTypes, InvalidExpression, safe_mult

from simulator.course.errors import joined
from simulator.course.work import Charges, Work, find_charges
from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.option_paths import suggesting
from simulator.scenarios.spelling import similar

MAX_STEPS = 1_000_000
MAX_ITEMS = 100_000
MAX_LISTED = 40
BITS_PER_STEP = 512
"""A longer integer counts as several steps, quadratically like the time of a division."""

Functions = Mapping[str, Callable[..., object]]


def percentile(values: Sequence[float], percent: float) -> float:
    """The nearest-rank percentile."""
    if not values or not 0 < percent <= 100:
        raise ValueError(Phrase(N_("percentile needs at least one value, and a percentage above 0 and up to 100")))
    return sorted(values)[math.ceil(len(values) * percent / 100) - 1]


def _range(*bounds: int) -> list[int]:
    if len(range(*bounds)) > MAX_ITEMS:
        raise ValueError(Phrase(N_("a range has at most {limit} items"), limit=f"{MAX_ITEMS:,}"))
    return list(range(*bounds))


def _get(value: object, path: str, default: object = None) -> object:
    for name in str(path).split("."):
        value = value.get(name) if isinstance(value, dict) else None
    return default if value is None else value


def _join(items: Iterable[object], separator: str = ", ") -> str:
    texts = [str(item) for item in items]
    if sum(len(text) + len(separator) for text in texts) > MAX_ITEMS:
        raise ValueError(Phrase(N_("a text has at most {limit} characters"), limit=f"{MAX_ITEMS:,}"))
    return separator.join(texts)


def _product(left: object, right: object) -> object:
    """Repeated products would otherwise grow exponentially, as nested lists or as integers."""
    for factor in (left, right):
        if isinstance(factor, list | tuple) and any(isinstance(item, list | tuple | dict) for item in factor):
            raise ValueError(Phrase(N_("only a list of numbers or texts can be repeated")))
        if isinstance(factor, int) and factor.bit_length() > 128:
            raise ValueError(Phrase(N_("a number is too large")))
    return safe_mult(left, right)


FUNCTIONS: Functions = {
    "abs": abs,
    "all": all,
    "any": any,
    "int": int,
    "len": len,
    "max": max,
    "min": min,
    "sorted": sorted,
    "str": str,
    "round": lambda number, digits=None: round(float(number), digits),
    "sum": lambda numbers: sum(numbers, 0),
    "mean": fmean,
    "percentile": percentile,
    "range": _range,
    "get": _get,
    "join": _join,
    "split": lambda text, separator: str(text).split(separator),
    "first": lambda items, default=None: next(iter(items), default),
    "unique": lambda items: list(dict.fromkeys(items)),
    "zip": lambda *lists: [list(items) for items in zip(*lists, strict=False)],
}


def _reason(error: Exception) -> str:
    """Python's own reasons stay in English."""
    if isinstance(error, KeyError):
        return Phrase(N_("there is no item {key}"), key=str(error))
    if isinstance(error, MemoryError):
        return Phrase(N_("it needs too much memory"))
    if error.args and isinstance(error.args[0], Phrase):
        return error.args[0]
    return str(error).rstrip(".") or type(error).__name__


def unknown(template: str, name: str, known: Iterable[str]) -> Mistake:
    """The error for a name that is not among `known`. `template` has the placeholder {name}."""
    names = [str(other) for other in known]
    sentence = Phrase(template, name=name)
    if meant := similar(name, names):
        return Mistake("", suggesting(sentence, meant))
    listed = names if len(names) <= MAX_LISTED else [*names[:MAX_LISTED], "…"]
    return Mistake("", joined(sentence, Phrase(N_("Known: {names}."), names=", ".join(listed) or Phrase(N_("none")))))


class Evaluator(EvalWithCompoundTypes):
    """`a.b` reads the field b of a dictionary, so no Python object is ever reachable."""

    def __init__(self, functions: Functions) -> None:
        super().__init__(functions={**FUNCTIONS, **functions})
        self.nodes[ast.Attribute], self.nodes[ast.Name], self.nodes[ast.FormattedValue] = self._field, self._name, self._formatted
        self.operators[ast.Pow], self.operators[ast.Mult] = math.pow, _product
        self.operators[ast.Mod] = lambda number, divisor: divmod(number, divisor)[1]  # not the formatting of strings
        del self.nodes[ast.Set], self.functions["set"]  # their order differs between processes
        del self.operators[ast.LShift]
        self._lookup: Callable[[str], object] = str
        self._steps = 0
        self._work = Work()
        self._charges: Charges = {}
        for comparison in (ast.Eq, ast.NotEq, ast.Lt, ast.LtE, ast.Gt, ast.GtE):
            self.operators[comparison] = partial(self._compare, self.operators[comparison])
        self.operators[ast.In] = self._work.contains
        self.operators[ast.NotIn] = lambda item, items: not self._work.contains(item, items)

    def evaluate(self, expression: str, lookup: Callable[[str], object]) -> object:
        """The value of `expression`, whose names `lookup` resolves. Raises Mistake."""
        self._lookup, self._steps = lookup, 0
        self._work.spent = 0
        try:
            tree, self._charges = _parsed(expression)
            return self.eval(expression, tree)
        except Mistake:
            raise
        except SyntaxError as error:
            message = N_("Invalid expression `{expression}`: {reason}.")
            raise Mistake("", Phrase(message, expression=expression[:200], reason=error.msg.rstrip("?"))) from None
        except (
            InvalidExpression,
            ArithmeticError,
            AttributeError,
            LookupError,
            RecursionError,
            MemoryError,
            TypeError,
            ValueError,
        ) as error:
            message = N_("Cannot evaluate `{expression}`: {reason}.")
            raise Mistake("", Phrase(message, expression=expression[:200], reason=_reason(error))) from None

    def _eval(self, node: ast.AST) -> object:
        """Counts steps in place of the base class's checks, which search every result, such as a whole trace, for modules."""
        self._steps += 1
        self._max_count = 0
        kind = type(node)
        if kind not in self.nodes:
            raise ValueError(Phrase(N_("{syntax} is not supported"), syntax=kind.__name__))
        if type(node) is ast.Call and getattr(node.func, "id", "") not in self.functions:
            raise unknown(N_("Unknown function {name}."), ast.unparse(node.func), self.functions)
        value = self.nodes[kind](node)
        if kind in (ast.BinOp, ast.Call, ast.List) and isinstance(value, list | str):
            self._steps += len(value) // 10
        elif type(value) is int:
            self._steps += (value.bit_length() // BITS_PER_STEP) ** 2
        if self._steps > MAX_STEPS:
            raise ValueError(Phrase(N_("it takes more than {limit} steps"), limit=f"{MAX_STEPS:,}"))
        for charge in self._charges.get(node, ()):
            charge(self._work, value)
        return value

    def _compare(self, operator: Callable[[object, object], bool], left: object, right: object) -> bool:
        self._work.compare(left, right)
        return operator(left, right)

    def _name(self, node: ast.Name) -> object:
        return self._lookup(node.id)

    def _field(self, node: ast.Attribute) -> object:
        value = self._eval(node.value)
        if not isinstance(value, dict):
            reason = (
                N_("{name} is null, so it has no field {field}") if value is None else N_("{name} is no object, so it has no field {field}")
            )
            raise ValueError(Phrase(reason, name=ast.unparse(node.value), field=node.attr))
        if node.attr not in value:
            raise unknown(N_("Unknown field {name}."), node.attr, value)
        return value[node.attr]

    def _formatted(self, node: ast.FormattedValue) -> str:
        layout = str(self._eval(node.format_spec)) if node.format_spec else ""
        if re.search(r"\d{3}", layout):
            raise ValueError(Phrase(N_("a format's width and precision are at most 99")))
        return format(self._eval(node.value), layout)


@lru_cache(maxsize=4096)
def _parsed(expression: str) -> tuple[ast.expr, Charges]:
    tree = ast.parse(f"({expression}\n)", mode="eval").body
    return tree, find_charges(tree)
