"""What a fresh process loads: importing distviz has no side effects, and a command imports only what it needs."""

import json

import pytest
from django.core.management import get_commands

from distviz import commands
from tests.fresh_process import command, python
from tests.scenarios import digests
from tests.systems.manual_examples import EXAMPLES, placed
from tests.test_tidy import ROOT

pytestmark = pytest.mark.slow

SERVER_ONLY = {"distviz.settings", "celery", "redis", "django.db.models", "simulator.runs.models"}


def systems_in(modules: set[str]) -> set[str]:
    return {name.split(".")[2] for name in modules if name.startswith("simulator.systems.")}


def test_importing_distviz_has_no_side_effects():
    python("""
import os, sys, threading
state = lambda: (dict(os.environ), list(sys.path), list(sys.meta_path), threading.active_count())
before, modules = state(), set(sys.modules)
import distviz
assert state() == before
assert {name for name in set(sys.modules) - modules if name.partition(".")[0] not in sys.stdlib_module_names} == {"distviz"}
assert distviz.__version__[0].isdecimal() and {"simulate", "hunt", "__version__"} <= set(dir(distviz)) and "simulate" in distviz.__all__
assert not hasattr(distviz, "nothing") and not {"django", "celery", "pydantic", "numpy"} & set(sys.modules)
""")


@pytest.mark.proof
@pytest.mark.parametrize(
    "setup",
    [
        "from celery.app.utils import find_app; find_app('distviz')",
        "os.environ['DJANGO_SETTINGS_MODULE'] = 'distviz.settings'; django.setup()",
    ],
)
def test_tasks_find_the_broker(setup, tmp_path):
    program = f"import os, celery, django; {setup}; print(celery.current_app.main, celery.current_app.conf.broker_url)"
    output = python(program, REDIS_URL="redis://127.0.0.1:1/7", DISTVIZ_OPEN="1", DISTVIZ_VAR=str(tmp_path))
    assert output.split() == ["distviz", "redis://127.0.0.1:1/7"]


@pytest.mark.proof
@pytest.mark.parametrize(
    ("script", "key", "system"), [("distviz/__main__.py", "paxos-duel", "paxos"), ("manage.py", "raft-first-election", "raft")]
)
def test_a_protocol_loads_only_its_system(script, key, system, tmp_path):
    output, modules = command(
        "simulate", key, "--seed", 1, script=script, DJANGO_SETTINGS_MODULE="distviz.settings", DISTVIZ_VAR=str(tmp_path / "var")
    )
    assert f"digest: {digests.frozen()['digests'][key]['1']}" in output
    assert systems_in(modules) == {system} and not (tmp_path / "var").exists()
    assert not modules & {*SERVER_ONLY, "numpy", "numba", "rich", "simulator.importers"}
    assert "django" not in modules or script == "manage.py"


@pytest.mark.proof
def test_a_custom_protocol_loads_no_built_in_system(tmp_path):
    (tmp_path / "token_ring.py").write_text(example("token_ring.py"))
    output, modules = command("simulate", "token-ring", "--systems", tmp_path, "--set", "duration_s=1")
    assert "digest: " in output and not systems_in(modules) and not modules & {*SERVER_ONLY, "numpy"}


@pytest.mark.proof_rows("check-system", "maelstrom")
@pytest.mark.parametrize("name", commands.STANDALONE)
def test_help_needs_no_settings(name):
    output, modules = command(name, "--help")
    assert f"usage: distviz {name}" in output and not systems_in(modules) and not modules & {*SERVER_ONLY, "numpy", "django"}


def test_a_stress_test_loads_only_its_proxy():
    example = ROOT / "simulator/terminal/example"
    files = "--proxy-config", example / "nginx.conf", "--recording", example / "access.log.gz"
    _output, modules = command("stress", *files, "--tests", "none", "--seeds", 2, "--jobs", 1)
    assert systems_in(modules) == {"load_balancer"}
    assert {name.split(".")[3] for name in modules if name.startswith("simulator.importers.") and name.endswith(".product")} == {"nginx"}
    assert not modules & {*SERVER_ONLY, "yaml", "simulator.importers.compose", "simulator.importers.kubernetes"}


def test_standalone_commands_are_those_that_django_finds():
    assert {name for name, app in get_commands().items() if app == "simulator.terminal"} == set(commands.STANDALONE)


@pytest.mark.proof
def test_the_settings_option_sets_up_django():
    output, modules = command("simulate", "paxos-duel", "--settings=tests.settings")
    assert "digest: " in output and {"tests.settings", "simulator.runs.models"} <= modules


@pytest.mark.proof
def test_import_translates_its_remarks_without_django(tmp_path):
    from simulator.inputs.import_inputs import imported

    file = tmp_path / "compose.yaml"
    file.write_text("services:\n  web: {image: nginx, ports: ['80:80'], depends_on: [app]}\n  app: {image: 'shop:${TAG}'}\n")
    _output, modules = command("import", file, "-o", tmp_path / "scenario.json")
    written = json.loads((tmp_path / "scenario.json").read_text(encoding="utf-8"))
    assert written["text"] == imported([str(file)], None, None, None)["text"] and not modules & SERVER_ONLY
    remark = next(sentence for sentence in written["text"]["en"].split(". ") if "TAG" in sentence)
    assert "TAG" in written["text"]["zh-hans"] and remark not in written["text"]["zh-hans"]


def test_an_importer_loads_no_other():
    python("""
import sys
from simulator.importers import detection, uploads
assert not {f"simulator.importers.{name}" for name in ("logs", "proxies", "compose", "kubernetes")} & sys.modules.keys()
from simulator.inputs import pool_traffic
assert "simulator.importers.proxies" in sys.modules and "simulator.importers.logs" not in sys.modules
""")


@pytest.mark.proof
def test_registry_is_complete_although_systems_load_on_demand():
    keys = sorted(path.parent.name for path in (ROOT / "simulator/systems").glob("*/__init__.py"))
    output = python("""
import sys, simulator.systems
from simulator.engine.system import define_system, enlist, registered, system_keys
assert not [name for name in sys.modules if name.startswith("simulator.systems.")]
print(*system_keys())

def build(): pass
build.__module__ = "raft"
try:
    enlist(define_system(key="raft", build=build, title="", summary="", config=None, actions=(), roles={}, sources=(), modelled=(),
                         left_out=()))
except AssertionError as error:
    print(error)
print(*registered())
""")
    assert output.splitlines() == [" ".join(keys), "two systems are called raft", " ".join(keys)]


@pytest.mark.proof
def test_a_folder_works_with_systems_that_load_during_or_after_it(tmp_path):
    (tmp_path / "shortest_expected_delay.py").write_text(example("shortest_expected_delay.py"))
    (tmp_path / "token_ring.py").write_text(f"import simulator.systems.paxos\n{example('token_ring.py')}")
    (tmp_path / "raft.py").write_text(example("token_ring.py"))
    python(
        """
import pathlib, sys
from simulator.engine.system import system_named
from simulator.custom_systems import folder
folder.refresh(pathlib.Path(sys.argv[1]))
assert [(error.module, "built-in name" in error.message) for error in folder.load_errors()] == [("raft", True)]
assert "simulator.systems.architecture" not in sys.modules and system_named("paxos") and system_named("raft").title == "Raft"
for key in ("architecture", "load_balancer"):
    assert "shortest_expected_delay" in str(system_named(key).config.model_json_schema()), key
""",
        str(tmp_path),
    )


@pytest.mark.proof
@pytest.mark.parametrize("key", ["calm", "architecture-account-limit"])
def test_a_small_run_does_not_import_numba(key, tmp_path):
    output, modules = command("simulate", key, "--seed", 1, XDG_CACHE_HOME=str(tmp_path))
    assert f"digest: {digests.frozen()['digests'][key]['1']}" in output
    assert "numba" not in modules and len(systems_in(modules)) == 1


def example(name: str) -> str:
    return next(source for source in EXAMPLES if placed(source).endswith(f"/{name}"))
