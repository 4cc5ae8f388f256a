"""Detects changes to what all nodes and runs of a process share: module globals, class attributes and default arguments."""

from collections.abc import Iterable, Iterator, Mapping
from types import FunctionType

from simulator.conformance.sources import Source, functions_of, names_in
from simulator.engine.custom.snapshots import Snapshot

MISSING = object()


class SharedState:
    """A snapshot of the shared values that a system's functions name."""

    def __init__(self, source: Source, roles: Iterable[type]) -> None:
        roles = list(roles)
        functions = [function for role in roles for function in functions_of(role)]
        for file in source.files:
            owned = [value for name, value in file.namespace.items() if file.only is None or name in file.only]
            functions += [value for value in owned if isinstance(value, FunctionType) and source.has(value.__code__.co_filename)]
        self._bindings = list(_bindings(functions, roles))
        values = [(name, value) for _namespace, name, value in self._bindings] + list(_hidden_values(functions))
        snapshots = {id(value): (name, Snapshot(value, value)) for name, value in values}
        self._snapshots = [(name, snapshot) for name, snapshot in snapshots.values() if snapshot.mutable]

    def changed(self) -> str | None:
        """The name of a value that has been assigned or changed in place since the snapshot."""
        for namespace, name, value in self._bindings:
            if namespace.get(name, MISSING) is not value:
                return name
        return next((name for name, snapshot in self._snapshots if snapshot.modified), None)


def _bindings(functions: list[FunctionType], roles: list[type]) -> Iterator[tuple[Mapping[str, object], str, object]]:
    namespaces: dict[tuple[int, str], Mapping[str, object]] = {
        (id(function.__globals__), name): function.__globals__ for function in functions for name in names_in(function.__code__)
    }
    namespaces |= {(id(role), name): vars(role) for role in roles for name in vars(role)}
    for (_owner, name), namespace in namespaces.items():
        value = namespace.get(name, MISSING)
        if value is not MISSING and not (name.endswith("__") or name == "_abc_impl" or callable(value) or hasattr(value, "__get__")):
            yield namespace, name, value


def _hidden_values(functions: list[FunctionType]) -> Iterator[tuple[str, object]]:
    """Default arguments, and the variables of enclosing functions."""
    for function in functions:
        code = function.__code__
        yield from zip(reversed(code.co_varnames[: code.co_argcount]), reversed(function.__defaults__ or ()), strict=False)
        yield from (function.__kwdefaults__ or {}).items()
        for name, cell in zip(code.co_freevars, function.__closure__ or (), strict=True):
            try:
                yield name, cell.cell_contents
            except ValueError:  # not assigned yet
                continue
