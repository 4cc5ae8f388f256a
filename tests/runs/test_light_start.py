"""The server's processes load and validate only what they need."""

import shutil
import sys

import pytest

from distviz import preparing
from distviz.house import Refused, free_port
from simulator.engine.system import registered
from simulator.scenarios import library
from simulator.scenarios.challenges.library import challenges, read_heading
from simulator.scenarios.kernels import list_kernels
from simulator.stage.system_headings import list_headings
from tests.fresh_process import command, python

WORKER = """
import sys
from unittest.mock import Mock
from celery.signals import worker_init
from distviz.celery import app
app.loader.init_worker()
assert not [result for _receiver, result in worker_init.send(Mock(concurrency=1)) if isinstance(result, Exception)]
from simulator.scenarios import library
assert library.builtin.cache_info().misses == 0
print(*sys.modules)
"""
RECONCILER = """
import sys, django
django.setup()
from simulator.runs.management.commands import reconcile
reconcile.reconcile = lambda: 0  # there is no broker
reconcile.Command().run_from_argv(["distviz", "reconcile"])
print(*sys.modules)
"""
WEB = """
import sys, distviz.asgi
from django.test import Client
from simulator.scenarios import library
from simulator.stage import systems
client = Client(HTTP_HOST="localhost")
assert client.get("/").status_code == 200
assert systems.systems.cache_info().misses == 0
assert client.get("/learn/").status_code == 200
assert not {"simulator.systems.raft", "simulator.importers.logs", "simulator.importers.proxies"} & set(sys.modules)
for path in ("/search-index/", "/scenarios/calm/", "/learn/glossary/", "/learn/slow-start/", "/challenges/"):
    assert client.get(path).status_code == 200, path
    assert library.builtin.cache_info().misses == 0, path
print(*sys.modules)
"""
EARLY_WEB = """
import sys, types
from distviz import early_web, places
stamp = places.data() / "prepared"
def prepare(_seconds):
    print("loaded" if "distviz.asgi" in sys.modules else "not loaded")
    stamp.touch()
early_web.time = types.SimpleNamespace(sleep=prepare)
early_web.daphne_guard.main = lambda: print("listening")
early_web.main()
"""


@pytest.fixture(scope="module")
def prepared(tmp_path_factory):
    """The environment of a new installation."""
    variables = {
        "DISTVIZ_VAR": str(tmp_path_factory.mktemp("var")),
        "DISTVIZ_OPEN": "1",
        "DJANGO_SETTINGS_MODULE": "distviz.settings",
        "DATABASE_URL": "",
        "REDIS_URL": f"redis://127.0.0.1:{free_port()}/0",
    }
    _output, modules = command("prepare", **variables)
    assert "simulator.web.urls" not in modules
    return variables


@pytest.mark.proof
@pytest.mark.parametrize(
    ("program", "unneeded"),
    [(WORKER, {"numba", "wasmtime", "simulator.web.urls"}), (RECONCILER, {"numpy", "simulator.web.urls"}), (WEB, {"numba"})],
    ids=["worker", "reconciler", "web"],
)
def test_process_loads_only_what_it_needs(prepared, program, unneeded):
    assert set(python(program, **prepared).split()) & unneeded == set()


@pytest.mark.proof
@pytest.mark.skipif(sys.platform != "linux", reason="elsewhere the first run compiles its kernel")
def test_a_starting_worker_caches_every_kernel(prepared, tmp_path):
    python(WORKER, **prepared, XDG_CACHE_HOME=str(tmp_path))
    assert len(list(tmp_path.glob("distviz/modules/*"))) == sum(len(kernel.variants) for kernel in list_kernels())


def test_headings_match_the_imported_systems():
    assert list_headings() == [{"key": key, "title": system.title, "kernel": system.kernel} for key, system in registered().items()]


def test_headings_match_the_validated_challenges():
    for key, document in challenges().items():
        assert read_heading(key) == (document.title, document.text)


def test_index_matches_the_validated_scenarios():
    assert list(library.builtin_index().items()) == [(key, document.system) for key, document in library.builtin().items()]
    assert library.builtin_named("calm").document() == library.builtin()["calm"].document()


@pytest.mark.proof
def test_early_web_server_loads_without_a_database_and_listens_when_it_is_prepared(tmp_path):
    assert python(EARLY_WEB, DISTVIZ_VAR=str(tmp_path), DISTVIZ_OPEN="1", DATABASE_URL="").splitlines() == ["loaded", "listening"]
    assert not (tmp_path / "db.sqlite3").exists()


def test_stamp_is_missing_during_an_upgrade_and_after_its_failure(tmp_path, monkeypatch):
    stamp, seen = tmp_path / preparing.STAMP, []
    stamp.write_text("of an earlier release")
    monkeypatch.setattr(sys, "executable", shutil.which("false"))
    with pytest.raises(Refused):
        preparing.prepare(tmp_path, tmp_path, {}, lambda: seen.append(stamp.exists()))
    assert seen == [False] and not stamp.exists()
