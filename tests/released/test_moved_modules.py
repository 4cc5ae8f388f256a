"""Module paths of released versions stay importable, and scenario files are found where those versions documented them."""

import io
import json
import shutil
from dataclasses import replace
from importlib import import_module

import pytest

from simulator import moved
from simulator.importers import logs
from simulator.scenarios import files, library
from simulator.scenarios.mistake import Mistake


def test_old_paths_resolve_to_current_modules():
    for former, current in moved.MOVED.items():
        assert import_module(f"simulator.{former}") is import_module(f"simulator.{current}")
        assert import_module(f"simulator.{former}").__name__ == f"simulator.{current}"


def test_a_module_of_a_moved_package_is_not_loaded_twice():
    assert import_module("simulator.scenarios.traces.jaeger") is import_module("simulator.importers.traces.jaeger")
    with pytest.raises(ModuleNotFoundError):
        import_module("simulator.scenarios.traces.no_such_module")


@pytest.mark.parametrize(
    ("former", "current"),
    [
        ("told", "rendering.told"),
        ("lessons.parser", "course.parser"),
        ("browser.links", "browser_engine.links"),
        ("browser_runtime.pins", "browser_engine.runtime.pins"),
        ("experiments.slots", "answers.experiments.slots"),
        ("stage.lanes", "stage.lanes"),
        ("stage.static_files", "rendering.static_files"),
    ],
)
def test_the_modules_of_a_split_package_are_found(former, current):
    package, _dot, name = f"simulator.standalone.{former}".rpartition(".")
    assert import_module(f"{package}.{name}") is import_module(f"simulator.{current}")
    assert getattr(import_module(package), name) is import_module(f"simulator.{current}")


def test_packages_keep_their_former_functions():
    import_module("simulator.scenarios.recordings.preview")  # a module and a function have this name
    from simulator.scenarios.recordings import Recording, preview, read
    from simulator.web.admin import ScenarioAdmin

    assert (Recording, preview, read) == (logs.Recording, logs.preview, logs.read)
    assert ScenarioAdmin.__module__ == "simulator.web.admin.admin"


def test_importers_keep_their_released_names():
    from simulator.scenarios.compose import Part, PartKind, read_compose
    from simulator.scenarios.traces import Call, Compared, Together, Wait, read_traces

    composition = read_compose(io.BytesIO(b"services: {web: {image: shop, depends_on: [db]}, db: {image: postgres}}"))
    assert [(type(part), part.name, part.watches) for part in composition.parts] == [(Part, "web", False), (Part, "db", False)]
    assert composition.links[0].said == composition.links[0].evidence != () and PartKind and Compared._fields == ("measured", "simulated")
    call = Call("db", "query", share=1, times=2, at_once=2, network_ns=[])
    assert (call.concurrency, replace(call, at_once=3).at_once, Wait([], at_once=4).concurrency) == (2, 3, 4)
    assert Together(((call,),)).branches == ((call,),)
    spans = [
        {"traceId": "a1", "id": f"b{n}", "name": "get", "timestamp": 10**15, "duration": 5, "localEndpoint": {"serviceName": "web"}}
        for n in range(2)
    ]
    assert read_traces(io.BytesIO(json.dumps(spans).encode()), spans_at_most=2)
    with pytest.raises(Mistake, match="spans"):
        read_traces(io.BytesIO(json.dumps(spans).encode()), spans_at_most=1)


def test_scenario_in_legacy_folder_is_found(tmp_path, monkeypatch):
    example = next((files.BUILTIN / "raft").glob("*.json"))
    for folder, name in (("builtin/raft", "shipped"), ("raft", "mine"), ("no_system", "other")):
        (tmp_path / folder).mkdir(parents=True)
        shutil.copy(example, tmp_path / folder / f"{name}.json")
    monkeypatch.setattr(files, "BUILTIN", tmp_path / "builtin")
    assert set(library.builtin.__wrapped__()) == {"shipped", "mine"}
