"""Errors, link faults and added instances take one click in the workbench of the running product, and so does their end."""

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import run_id, seek, wait_until_done
from tests.browser.forms import post
from tests.front.canvas import part
from tests.systems.architecture.diagrams import clients, constant, service

pytestmark = pytest.mark.proof

PARTS = [clients(20), service("web", constant(5), "backend", instances=2), service("backend", constant(5), instances=3)]


@pytest.fixture
def workbench(page):
    page.goto("/draw/")
    document = {"format": "distviz-scenario/1", "system": "architecture", "duration_s": 30, "config": {"parts": PARTS}}
    run = post(page, "/api/runs/", document=document)
    wait_until_done(page, f"/api/runs/{run['id']}/")
    page.goto(run["url"])
    seek(page, 5)
    return page


def edited(page, edit):
    """The run that a fault or an edit leads to."""
    before = run_id(page)
    edit()
    page.wait_for_url(lambda url: before not in url)
    return wait_until_done(page, f"/api/runs/{run_id(page)}/")


def press(page, name, role="button"):
    return edited(page, page.get_by_role(role, name=name, exact=True).first.click)


def actions(run):
    return [(action["kind"], action["target"]) for action in (*run["actions"], *run["journal"])]


def test_a_component_returns_errors_until_they_are_stopped(workbench):
    part(workbench, "backend").click()
    press(workbench, "Return errors")
    seek(workbench, 10)
    expect(workbench.get_by_role("group", name="Current status")).to_contain_text("backend")
    part(workbench, "backend").click(button="right")
    run = press(workbench, "Stop the errors on all instances", "menuitem")
    assert actions(run) == [("errors", "backend")] * 2
    assert run["summary"]["operations"]["fail"] == pytest.approx(5 * 20, abs=40)


@pytest.mark.soak
def test_an_arrow_is_delayed_and_restored(workbench):
    part(workbench, "web").click()
    workbench.get_by_role("button", name="web calls backend").last.click()
    press(workbench, "Delay by 100 ms")
    seek(workbench, 10)
    run = press(workbench, "Restore")
    assert actions(run) == [("delay_link", "web->backend"), ("mend", "web->backend")]
    assert run["summary"]["latency_ms"]["max"] > 100 > run["summary"]["latency_ms"]["p50"]


@pytest.mark.soak
def test_scaling_out_makes_room_for_the_instances_and_survives_a_rename(workbench):
    part(workbench, "web").click()
    press(workbench, "Scale out now")
    press(workbench, "Scale out now")
    workbench.get_by_role("button", name="Rename", exact=True).click()
    workbench.keyboard.type("app")
    run = edited(workbench, lambda: workbench.keyboard.press("Enter"))
    assert actions(run) == [("scale_out", "app")] * 2
    assert run["summary"]["parts"][1]["instances"] == 4
