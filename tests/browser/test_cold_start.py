"""An installation that starts with an empty Numba cache. Compiling takes minutes, so all cold start tests share one installation."""

import json

import pytest
from playwright.sync_api import expect

from tests.browser.test_architecture_answers import posted
from tests.browser.test_experiments import result
from tests.stack import COMPILE_S, Stack, command_of, family, wait_until
from tests.systems.architecture.diagrams import chain, clients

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


@pytest.fixture(scope="module")
def cold(tmp_path_factory):
    """The product after its first start, once its compiler process has ended."""
    cache = tmp_path_factory.mktemp("numba")
    stack = Stack(tmp_path_factory.mktemp("cold"), NUMBA_CACHE_DIR=str(cache)).start()

    def compiling():
        return any("distviz.compiler" in command_of(pid) for pid in family(stack.process.pid))

    try:
        wait_until(compiling, what="the start of the compiler", every_s=0.5)
        wait_until(lambda: not compiling(), 10 * COMPILE_S, "the end of the compiler", every_s=2)  # it has the lowest priority
        assert any(cache.rglob("*.nbc")), "the kernels were compiled into the empty cache"
        yield stack
    finally:
        stack.stop()


@pytest.mark.proof
def test_default_diagram_sizing_works_after_cold_start(cold, browser):
    assert json.loads((cold.var / "compiler.json").read_text()) == 1
    with browser.new_context(base_url=cold.url) as context:
        page = context.new_page()
        page.stack = cold
        page.goto("/")
        page.goto(f"/experiments/new/?scenario={posted(page, '/api/scenarios/', {'document': DIAGRAM})['key']}&kind=sizing")
        page.get_by_role("button", name="Find the number of instances").click()
        sizes = result(page)["answer"]["sizes"]
        assert len(sizes) > 1, "the defaults compare strategies, of which the compiler has not compiled all for diagrams"
        assert all(size["servers"] for size in sizes)
        expect(page.get_by_text("Compiling (one-off)")).to_have_count(0)
