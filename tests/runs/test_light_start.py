"""The server's processes load and validate only what they need."""

import pytest

from distviz.house import free_port
from simulator.scenarios import library
from tests.test_startup import command, python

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
from simulator.standalone import systems
client = Client(HTTP_HOST="localhost")
assert client.get("/").status_code == 200
assert systems.systems.cache_info().misses == 0
for path in ("/search-index/", "/scenarios/calm/", "/learn/", "/learn/glossary/", "/learn/slow-start/", "/challenges/"):
    assert client.get(path).status_code == 200, path
    assert library.builtin.cache_info().misses == 0, path
print(*sys.modules)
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
    [(WORKER, {"numba", "simulator.web.urls"}), (RECONCILER, {"numpy", "simulator.web.urls"}), (WEB, {"numba"})],
    ids=["worker", "reconciler", "web"],
)
def test_process_loads_only_what_it_needs(prepared, program, unneeded):
    assert set(python(program, **prepared).split()) & unneeded == set()


def test_index_matches_the_validated_scenarios():
    assert list(library.builtin_index().items()) == [(key, document.system) for key, document in library.builtin().items()]
    assert library.builtin_named("calm").document() == library.builtin()["calm"].document()
