"""Systems that the running program defines itself: in a notebook cell, a script, a test or a module that it imports.

Such a system can be defined again under the same key. Its definition is kept, so that other processes can repeat it.
"""

import re
import sys
from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from importlib import import_module

from simulator.engine.custom.hot_reload import clear_derived, is_staging
from simulator.engine.system import System, enlist, enlist_unlisted, exchange, find_system, system_keys

KEY = re.compile(r"[a-z][a-z0-9_]{0,39}")
TEST_MODULE = re.compile(r"test_\w*|\w+_test|tests|conftest")
BUILT_IN = "simulator.systems."
GENERIC_NAMES = ("cast", "<lambda>")
"""Function names that say nothing about the system. The manual's examples use the first."""


@dataclass(frozen=True, slots=True, eq=False)
class Definition:
    """The arguments of one use of `@actors`."""

    key: str
    cast: Callable[..., object]
    keywords: Mapping[str, object]


_definitions: dict[str, Definition] = {}
_imports: dict[str, object] = {}
"""For keys that come from a module's name, that module's spec. Reloading a module gives it a new one."""


def definitions() -> dict[str, Definition]:
    """The current definition of each such system, by key."""
    return dict(_definitions)


def key_for(cast: Callable[..., object], key: str | None, title: object) -> str:
    """The key of the system that `cast` defines: `key`, or its module's name, or in a script the function's name.

    Raises ValueError if it is not valid.
    """
    by_module = cast.__module__.removeprefix(BUILT_IN).split(".")[0]
    if _is_installed(cast):
        if key not in (None, by_module):
            raise ValueError(f'This system is named after its file, so its key is "{by_module}". Remove key= or rename the file.')
        return by_module
    if key is None and not _is_script(cast):
        return by_module
    if key is None:
        name = str(title) if cast.__name__ in GENERIC_NAMES else re.sub(r"(?<=[a-z])(?=[A-Z])", "_", cast.__name__)
        key = re.sub(r"[^a-z0-9]+", "_", name.lower()).strip("_")
        import_module(BUILT_IN.rstrip("."))  # declares the built-in keys
        if not KEY.fullmatch(key) or ((taken := find_system(key)) and taken.build.__module__.startswith(BUILT_IN)):
            key = f"custom_{key}"[:40].rstrip("_")  # earlier releases ran such a system under its module's name
    if not isinstance(key, str) or not KEY.fullmatch(key):
        raise ValueError(
            f"{key!r} is not a valid key for a system: pass key= to @actors, with up to 40 lower-case letters, digits and _, "
            "starting with a letter."
        )
    return key


def register(system: System, definition: Definition, named: bool) -> None:
    """Register `system` in place of an earlier definition. `named`: the key was given explicitly.

    Raises ValueError if the key belongs to a system that cannot be replaced.
    """
    cast, key = definition.cast, definition.key
    if _is_installed(cast):
        enlist(system)
        return
    if named or _is_script(cast):
        import_module(BUILT_IN.rstrip("."))  # declares the built-in keys
        if key in system_keys() and key not in _definitions:
            raise ValueError(f'"{key}" is already the key of a built-in or installed system, so pass another key= to @actors.')
        exchange((), {key: system})
        if not named:  # the key that earlier releases gave it
            enlist_unlisted(replace(system, key=cast.__module__.split(".")[0]))
    else:
        spec = getattr(sys.modules.get(cast.__module__), "__spec__", None)
        if key in _definitions and _imports.get(key) is not spec:
            exchange((key,), {})
        enlist(system)
        _imports[key] = spec
    _definitions[key] = vars(cast)["definition"] = definition
    clear_derived()


def _is_installed(cast: Callable[..., object]) -> bool:
    """Whether the system is built in, or comes from the folder of custom systems."""
    return cast.__module__.startswith(BUILT_IN) or is_staging()


def _is_script(cast: Callable[..., object]) -> bool:
    """Whether the module's name would not identify the system."""
    module = cast.__module__
    return (
        module in ("__main__", "__mp_main__", "builtins")
        or module not in sys.modules
        or bool(TEST_MODULE.fullmatch(module.rpartition(".")[2]))
    )
