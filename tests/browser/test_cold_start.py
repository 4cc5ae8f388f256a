"""An installation that starts with empty caches does nothing in advance, and compiles a kernel when it is needed."""

import pytest

from tests.browser.page_api import posted
from tests.browser.test_experiments import result
from tests.stack import Stack, children, wait_until
from tests.systems.architecture.diagrams import chain, clients

pytestmark = pytest.mark.soak  # it starts a second installation and compiles kernels; tests/runs/test_light_start.py covers the cache

PARTS = [
    clients(50, name="clients"),
    {"kind": "balancer", "name": "balancer", "target": "service"},
    {"kind": "service", "name": "service", "instances": 2},
]
DIAGRAM = {
    "format": "distviz-scenario/1",
    "system": "architecture",
    "title": "Behind a balancer",
    "duration_s": 20,
    "config": {"parts": PARTS, "links": chain([part["name"] for part in PARTS])},
}


@pytest.fixture
def cold(tmp_path):
    """The product after its first start, with its default settings."""
    caches = {"NUMBA_CACHE_DIR": str(tmp_path / "numba"), "XDG_CACHE_HOME": str(tmp_path / "cache")}
    stack = Stack(tmp_path / "var", DISTVIZ_ON_DEMAND="", **caches).start()
    yield stack
    stack.stop()


def test_default_diagram_sizing_works_after_cold_start(cold, browser):
    wait_until(lambda: cold.pool() and cold.pids()["reconciler"], what="the worker and the reconciler")
    assert not cold.jobs() and not children(cold.pids()["web"])
    with browser.new_context(base_url=cold.url) as context:
        page = context.new_page()
        page.stack = cold
        page.goto("/")
        page.goto(f"/experiments/new/?scenario={posted(page, '/api/scenarios/', {'document': DIAGRAM})['key']}&kind=sizing")
        page.get_by_role("button", name="Find the number of instances").click()
        sizes = result(page)["answer"]["sizes"]
        assert len(sizes) > 1, "the defaults compare strategies"
        assert all(size["servers"] for size in sizes)
