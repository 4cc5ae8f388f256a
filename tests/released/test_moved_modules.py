"""Module paths of released versions stay importable, and scenario files are found where those versions documented them."""

import shutil
from importlib import import_module

import pytest

from simulator import moved
from simulator.importers import logs
from simulator.scenarios import files, library


def test_old_paths_resolve_to_current_modules():
    for former, current in moved.MOVED.items():
        assert import_module(f"simulator.{former}") is import_module(f"simulator.{current}")
        assert import_module(f"simulator.{former}").__name__ == f"simulator.{current}"


def test_a_module_of_a_moved_package_is_not_loaded_twice():
    assert import_module("simulator.scenarios.traces.jaeger") is import_module("simulator.importers.traces.jaeger")
    with pytest.raises(ModuleNotFoundError):
        import_module("simulator.scenarios.traces.no_such_module")


def test_packages_keep_their_former_functions():
    import_module("simulator.scenarios.recordings.preview")  # a module and a function have this name
    from simulator.scenarios.recordings import Recording, preview, read
    from simulator.web.admin import ScenarioAdmin

    assert (Recording, preview, read) == (logs.Recording, logs.preview, logs.read)
    assert ScenarioAdmin.__module__ == "simulator.web.admin.admin"


def test_scenario_in_legacy_folder_is_found(tmp_path, monkeypatch):
    example = next((files.BUILTIN / "raft").glob("*.json"))
    for folder, name in (("builtin/raft", "shipped"), ("raft", "mine"), ("no_system", "other")):
        (tmp_path / folder).mkdir(parents=True)
        shutil.copy(example, tmp_path / folder / f"{name}.json")
    monkeypatch.setattr(files, "BUILTIN", tmp_path / "builtin")
    assert set(library.builtin.__wrapped__()) == {"shipped", "mine"}
