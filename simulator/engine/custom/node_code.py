"""Lists the bytecode of a custom system."""

import sys
from collections.abc import Iterable, Iterator
from functools import cached_property, partial
from inspect import unwrap
from types import CodeType, FunctionType

from simulator.engine.actor import Node

WRAPPERS = (
    (property, "fget"),
    (property, "fset"),
    (cached_property, "func"),
    (partial, "func"),
    (staticmethod, "__func__"),
    (classmethod, "__func__"),
)


def is_engine_class(kind: type) -> bool:
    """Whether the engine defines `kind`, rather than a system or a library."""
    return kind.__module__.startswith("simulator.engine.")


def own_methods(role: type[Node]) -> list[FunctionType]:
    """The methods of a node class that are not the engine's."""
    return [member for base in _bases(role) for member in vars(base).values() if isinstance(member, FunctionType)]


def own_values(role: type[Node]) -> list[object]:
    """The custom classes that a node class is made of, and the globals of their methods."""
    return [*_bases(role), *(value for module in own_modules(role) for value in module.values())]


def own_modules(role: type[Node]) -> list[dict[str, object]]:
    """The namespaces in which the custom methods of a node class run: of a file, a script or a notebook."""
    return [method.__globals__ for method in {method.__module__: method for method in own_methods(role)}.values()]


def module_values(name: str) -> Iterable[object]:
    """The globals of an imported module. Unlike `own_values`, it also serves a module without node methods, such as one of properties."""
    return vars(sys.modules[name]).values() if name in sys.modules else ()


def own_code(role: type[Node], unnamed: Iterable[object] = ()) -> list[CodeType]:
    """The code in the files of those methods, without what they import. `unnamed`: functions that may be no global."""
    files = {method.__code__.co_filename for method in own_methods(role)}
    return [code for code in code_objects([*own_values(role), *unnamed]) if code.co_filename in files]


def code_objects(values: Iterable[object]) -> Iterator[CodeType]:
    """The code of the functions among `values`, of the methods of the classes among them, and of whatever that code defines."""
    for value in values:
        if isinstance(value, type):
            members = [member for base in value.__mro__ for member in vars(base).values()]
            yield from code_objects(member for member in members if not isinstance(member, type))
        elif isinstance(value, FunctionType):
            yield from code_objects([getattr(unwrap(value), "__code__", None)])
        elif isinstance(value, CodeType):
            yield value
            yield from code_objects(value.co_consts)
        else:
            yield from code_objects(item for item in _wrapped(value) if isinstance(item, FunctionType))


def _wrapped(value: object) -> Iterable[object]:
    """What a decorator's object or a table of functions holds."""
    if type(value) is dict:
        return value.values()
    if type(value) is tuple or type(value) is list:
        return value
    return [getattr(value, name) for kind, name in WRAPPERS if isinstance(value, kind)]


def _bases(role: type[Node]) -> list[type]:
    return [base for base in role.__mro__ if not is_engine_class(base)]
