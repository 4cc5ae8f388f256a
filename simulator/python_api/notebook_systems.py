"""Systems defined in a notebook cell, a script or a test: their keys, their versions, and their transfer to other processes."""

import pickle
import sys
import warnings
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from hashlib import sha256
from types import CodeType, FunctionType

from simulator.custom_systems import folder
from simulator.engine import ENGINE_VERSION
from simulator.engine.custom.script_systems import BUILT_IN, Definition, definitions
from simulator.engine.system import System, find_system
from simulator.parts.plugins import SYSTEMS, plugins
from simulator.python_api.errors import DistvizError

PLAIN = (type(None), bool, int, float, str, bytes)


def system_key(source: object) -> str | None:
    """The key of the system that `source` names, or None if it names none.

    `source` is a function decorated with `@actors`, or the key of a system that this program defined. A function whose key has been
    defined again since takes it back, so the caller gets the system that it passed.
    """
    if isinstance(source, str):
        definition = _own().get(source) or _own().get(source.replace("-", "_"))
    elif not isinstance(source, FunctionType):
        return None
    elif (definition := vars(source).get("definition")) is None:
        found = find_system(source.__module__.removeprefix(BUILT_IN).split(".")[0])
        return found.key if found and found.actors.cast is source else None
    if not isinstance(definition, Definition):
        return None
    if definitions().get(definition.key) is not definition:
        _define(definition)
    _check_cast(find_system(definition.key))
    return definition.key


def engine_version(document: Mapping[str, object]) -> str:
    """The engine version for a scenario. For a custom system it ends in a hash of that system's code."""
    definition = _own().get(str(document["system"]))
    if definition is None:
        return folder.engine_of(document)
    parts = _code_parts([definition.cast, *definition.keywords.values()], definition.cast.__module__.partition(".")[0], set())
    return f"{ENGINE_VERSION}+{sha256(repr(list(parts)).encode()).hexdigest()}"[: folder.MAX_VERSION_LENGTH]


def export_systems(only: str | None = None) -> bytes:
    """This program's systems for `import_systems`, or `only` the one with that key.

    If a system uses something that cannot be pickled, DistvizError is raised for `only`. Otherwise it is left out with a warning.
    """
    pickled = []
    for key, definition in _own().items():
        if only not in (None, key):
            continue
        try:
            pickled.append(_pickled(definition))
        except (pickle.PicklingError, TypeError, AttributeError, ValueError, RuntimeError) as error:
            message = f'The system "{key}" cannot be sent to another process, because it uses a global that cannot be copied: {error}.'
            if only:
                raise DistvizError(message, "system") from None
            warnings.warn(message, RuntimeWarning, stacklevel=2)
    return pickle.dumps((sys.path, pickled))


def import_systems(data: bytes) -> None:
    """Define the systems of `export_systems` in this process, in place of earlier ones with their keys."""
    path, pickled = pickle.loads(data)
    sys.path += [entry for entry in path if entry not in sys.path]  # for the other modules that they import
    for each in pickled:
        _define(pickle.loads(each))


def _own() -> dict[str, Definition]:
    """The definitions without those of installed packages, which every process loads itself."""
    installed = {module.__name__.partition(".")[0] for module in plugins(SYSTEMS)}
    return {key: found for key, found in definitions().items() if found.cast.__module__.partition(".")[0] not in installed}


def _define(definition: Definition) -> None:
    from simulator.engine.protocol import actors

    actors(key=definition.key, **definition.keywords)(definition.cast)


def _check_cast(system: System | None) -> None:
    from simulator.engine.actor import Node

    assert system is not None and system.actors.cast is not None
    nodes = system.actors.cast(system.config())
    if not (isinstance(nodes, dict) and nodes and all(isinstance(kind, type) and issubclass(kind, Node) for kind in nodes.values())):
        raise DistvizError(f'{system.actors.cast.__name__} must return a mapping from node names to classes, such as {{"node-0": Server}}.')


def _pickled(definition: Definition) -> bytes:
    import cloudpickle

    with _by_value(definition.cast.__module__):
        return bytes(cloudpickle.dumps(definition))


@contextmanager
def _by_value(name: str) -> Iterator[None]:
    """Pickle the module's code itself: another process may be unable to import it, or find a newer file."""
    import cloudpickle

    module = sys.modules.get(name)
    if module is None or name in cloudpickle.list_registry_pickle_by_value():
        yield
        return
    cloudpickle.register_pickle_by_value(module)
    try:
        yield
    finally:
        cloudpickle.unregister_pickle_by_value(module)


def _code_parts(value: object, package: str, seen: set[int]) -> Iterator[object]:
    """The code and constants that `value` reaches within `package`, without file names and line numbers."""
    if isinstance(value, PLAIN):
        yield value
    elif isinstance(value, (tuple, list)):
        for inner in value:
            yield from _code_parts(inner, package, seen)
    elif isinstance(value, dict):
        yield from _code_parts(list(value.items()), package, seen)
    elif isinstance(value, (set, frozenset)):
        yield sorted(repr(inner) for inner in value if isinstance(inner, PLAIN))
    elif isinstance(value, CodeType):
        yield value.co_code, value.co_names
        yield from _code_parts(value.co_consts, package, seen)
    elif id(value) not in seen:
        seen.add(id(value))
        yield from _code_parts(_references(value, package), package, seen)


def _references(value: object, package: str) -> list[object]:
    if isinstance(value, (FunctionType, type)) and str(value.__module__).partition(".")[0] != package:
        return [getattr(value, "__wrapped__", None)]
    if isinstance(value, FunctionType):
        used = [value.__globals__.get(name) for name in _names(value.__code__)]
        return [value.__code__, value.__defaults__, *used, *(cell.cell_contents for cell in value.__closure__ or ())]
    if isinstance(value, type):
        own = {name: member for name, member in vars(value).items() if not name.startswith("__") and name != "_abc_impl"}
        defaults = [field.default for field in getattr(value, "model_fields", {}).values()]
        bases = [base for base in value.__bases__ if base.__module__.partition(".")[0] == package]  # the engine adds one at the first run
        return [value.__name__, bases, own, defaults]
    return [getattr(value, name, None) for name in ("check", "fget", "__func__")]  # properties of a system or a class, static methods


def _names(code: CodeType) -> Iterator[str]:
    yield from code.co_names
    for inner in code.co_consts:
        if isinstance(inner, CodeType):
            yield from _names(inner)
