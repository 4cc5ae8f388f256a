"""Runs code as a notebook's cells do, in a module `__main__`, and removes the systems that it defined afterwards."""

import sys
from collections.abc import Callable
from types import ModuleType

import pytest

from simulator.engine.custom import script_systems
from simulator.engine.custom.hot_reload import clear_derived
from simulator.engine.system import exchange
from tests.own_folder import example

RING = example("add-a-system.md")
BUGGY = {"faulty": "makes_a_new_token", "duration_s": 2}


@pytest.fixture
def cell(monkeypatch: pytest.MonkeyPatch) -> Callable[[str], ModuleType]:
    """cell(source) runs it and returns the namespace, which all cells of a test share."""
    main = ModuleType("__main__")
    monkeypatch.setitem(sys.modules, "__main__", main)
    before = script_systems.definitions()

    def run(source: str) -> ModuleType:
        exec(compile(source, "<cell>", "exec"), vars(main))
        return main

    yield run
    added = script_systems.definitions().keys() - before.keys()
    exchange(added, {})
    for key in added:
        del script_systems._definitions[key]
    clear_derived()
