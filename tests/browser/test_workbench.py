"""The workbench in the running product: draw a system, break it, size it, and find it again."""

import json
import re

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import run_id, run_scenario, seek
from tests.browser.workbench import drop, edited, saved
from tests.conftest import PATIENCE_MS
from tests.front.canvas import add, connect, drag, middle, part, swipe
from tests.importers.traces.written import Piece, numbered, otlp
from tests.in_browser.stage import choose

pytestmark = pytest.mark.proof

COMPOSE = """services:
  web: {image: shop, ports: ["80:80"], depends_on: [db]}
  db: {image: postgres}
"""


def status(page):
    return page.get_by_role("group", name="Current status")


def web_shop(page) -> dict:
    page.goto("/draw/")
    page.get_by_role("button", name="Web shop").click()
    return saved(page)


def names(run) -> list[str]:
    return [component["name"] for component in run["config"]["parts"]]


def test_a_stranger_draws_a_system_kills_the_cache_and_sizes_the_database(page):
    page.goto("/draw/")
    page.evaluate("() => { window.gestures = 0; addEventListener('pointerdown', () => (window.gestures += 1), true); }")
    add(page, "Clients", "Load balancer", "Service", "Service", "Cache", "Database")
    connect(page, "users", "balancer")
    for service in ("service", "service 2"):
        for source, target in (("balancer", service), (service, "cache"), (service, "database")):
            connect(page, source, target)
    run = saved(page)
    assert page.evaluate("gestures") == 13  # of at most 16, with the link on the home page
    assert run["summary"]["served"] and all(component["answered"] for component in run["summary"]["parts"][1:])
    seek(page, 10)
    expect(status(page)).to_contain_text("Healthy")

    part(page, "cache").click()
    edited(page, page.get_by_role("button", name="Crash cache", exact=True).click)
    seek(page, 40)
    expect(status(page)).to_contain_text("The bottleneck is database")

    status(page).get_by_role("button", name="Size database for this load").click()
    cured = edited(page, page.locator(".question-reply").get_by_role("button").first.click)
    database = cured["config"]["parts"][-1]
    assert database["instances"] * database["cores"] > 400 * 0.012  # the offered load, in cores
    assert cured["summary"]["served"] and [action["target"] for action in cured["actions"]] == ["cache-0"]
    effect = page.get_by_role("group", name="Effect of the edit")
    expect(effect).to_contain_text(re.compile(r"failed \d+\s% → 0(\.\d)?\s%cost per hour .* →"))


def test_positions_names_and_unfinished_components_survive_a_reload_without_a_rerun(page):
    web_shop(page)
    part(page, "checkout").dblclick()
    run = edited(page, lambda: page.keyboard.type("结账 <b>API</b>\n"))
    assert "结账 <b>API</b>" in names(run)
    x, y = middle(part(page, "cache"))
    with page.expect_response("**/document/"):
        drag(page, (x, y), (x - 40, y - 80))
    with page.expect_response("**/document/"):
        add(page, "Gateway")
    moved = saved(page)
    assert moved["id"] == run["id"] and "gateway" not in names(moved)
    assert [now - before for before, now in zip(run["positions"]["cache"], moved["positions"]["cache"], strict=True)] == [-40, -80]
    page.reload()
    expect(part(page, "gateway")).to_be_visible()
    assert middle(part(page, "cache"))[1] < middle(part(page, "catalogue"))[1] and run_id(page) == run["id"]


def test_multi_select_copy_paste_undo_and_zoom(page):
    before = web_shop(page)
    first, last = (part(page, name).bounding_box() for name in ("cache", "database"))
    drag(page, (first["x"] + first["width"] + 12, first["y"] - 12), (last["x"] + 40, last["y"] + 40))
    expect(page.locator("[data-part][aria-pressed=true]")).to_have_count(2)
    part(page, "catalogue").click(modifiers=["Shift"])
    page.keyboard.press("Control+c")
    run = edited(page, lambda: page.keyboard.press("Control+v"))
    copy = next(component for component in run["config"]["parts"] if component["name"] == "catalogue 2")
    assert (copy["endpoints"][0]["steps"][1]["part"], copy["endpoints"][0]["steps"][1]["cache"]) == ("database 2", "cache 2")
    assert edited(page, lambda: page.keyboard.press("Control+z"))["digest"] == before["digest"]
    assert page.request.get(f"/api/runs/{run['id']}/").status == 404  # runs between edits do not pile up
    width = part(page, "cache").bounding_box()["width"]
    page.get_by_role("button", name="Zoom out of the diagram").click()
    expect(part(page, "cache")).to_have_css("width", re.compile(rf"^{int(width / 1.25)}"))


def test_a_finger_draws_a_running_system_on_a_phone(browser, stack):
    with browser.new_context(base_url=stack.url, viewport={"width": 390, "height": 844}, has_touch=True, is_mobile=True) as phone:
        page = phone.new_page()
        page.set_default_timeout(PATIENCE_MS)
        page.goto("/draw/")
        for title in ("Clients", "Service", "Database"):
            page.get_by_role("button", name=f"Add: {title}", exact=True).tap()
        part(page, "users").tap()
        swipe(page, middle(page.locator('[data-handle="users"]')), middle(part(page, "service")))
        assert [bool(component["answered"]) for component in saved(page)["summary"]["parts"][1:]] == [True, False]
        expect(part(page, "database")).to_be_in_viewport(ratio=1)  # although the timeline has taken part of the canvas
        page.locator('[data-handle="service"]').tap()
        assert edited(page, part(page, "database").tap)["summary"]["parts"][2]["answered"]


def test_an_error_points_at_its_component_and_the_last_run_stays(page):
    run = web_shop(page)
    part(page, "checkout").click()
    page.get_by_label("Cores each", exact=True).fill("0")
    part(page, "cache").click()
    alert = page.get_by_role("alert")
    expect(alert).to_contain_text("Not running: check checkout. Cores: This must be at least 1.")
    alert.get_by_role("button", name="Show settings").click()
    assert run_id(page) == run["id"]
    edited(page, lambda: page.get_by_label("Cores each", exact=True).fill("4"))
    expect(alert).to_have_count(0)


def test_a_built_in_scenario_opens_unchanged_and_loses_its_story_with_an_edit(page):
    first = run_scenario(page, "Microservice shop: checkout as a saga")
    story = page.get_by_role("region", name="What is happening")
    part(page, "orders").click()
    expect(story).to_be_visible()
    assert run_id(page) == first
    run = edited(page, page.get_by_role("button", name="Increase: Instances").click)
    expect(story).to_have_count(0)
    assert [action["kind"] for action in run["actions"]] == ["crash", "restart"]
    page.go_back()
    expect(story).to_be_visible()
    expect(page.get_by_label("Instances", exact=True)).to_have_value("2")
    assert run_id(page) == first


def test_dropped_files_are_imported(page):
    page.goto("/draw/")
    drop(page, "compose.yaml", COMPOSE)
    part(page, "db").click()
    expect(page.get_by_text("Guessed by the import: ")).to_contain_text("Cores")

    requests = [Piece("商店", "GET /orders", at, at + 30_400, "server") for at in range(0, 4_000_000, 100_000)]
    drop(page, "traces.json", otlp(numbered(*requests)))
    page.get_by_label("Cores per service").fill("6")
    page.get_by_label("Threads per instance").fill("9")
    page.get_by_label("Sampling rate").fill("10%")
    page.get_by_role("button", name="Import", exact=True).click()
    expect(part(page, "商店")).to_be_visible()
    document = page.request.get(f"/api/runs/{run_id(page)}/").json()
    clients, shop = document["config"]["parts"]
    assert clients["arrivals"]["rate_per_s"] == pytest.approx(100, rel=0.01) and shop["instances"] * shop["cores"] == 6
    assert shop["threads"] == 9

    drop(page, "diagram.json", json.dumps({"format": "distviz-scenario/1", "system": "architecture"}))
    expect(part(page, "shop")).to_be_visible()


def test_an_edit_late_in_the_run_appears_without_the_earlier_segments(page):
    def forward_text(socket):
        server = socket.connect_to_server()
        server.on_message(lambda message: isinstance(message, str) and socket.send(message))

    run = web_shop(page)
    page.route_web_socket("**/ws/", forward_text)
    page.route("**/ahead/", lambda route: route.fulfill(body=segment))  # the worker may be there first, and then the answer is empty
    segment = page.request.get(f"/api/runs/{run['id']}/segments/50/?v=2").body()
    page.goto(f"/runs/{run['id']}/?t=50.5")
    part(page, names(run)[2]).click()
    page.get_by_role("button", name="Increase: Instances").click()
    page.wait_for_url(lambda url: run["id"] not in url)
    expect(status(page)).to_contain_text("Loading the run up to this moment")


def test_a_fault_returns_with_a_longer_run_and_with_undo(page):
    def field(name):
        return page.get_by_role("complementary", name="Inspector").get_by_label(name).and_(page.locator("input")).first

    web_shop(page)
    seek(page, 20)
    edited(page, lambda: choose(page, "crash catalogue-1"))
    page.keyboard.press("Escape")
    assert edited(page, lambda: field("Duration").fill("10"))["actions"] == []
    expect(page.get_by_role("slider", name="Time")).to_have_attribute("aria-valuemax", "10")
    expect(page.get_by_text("Not in this run: Crash")).to_be_visible()
    expect(page.get_by_role("group", name="Effect of the edit")).to_have_count(0)
    [crash] = edited(page, lambda: field("Duration").fill("30"))["actions"]

    undo = page.get_by_role("button", name="Undo").first
    refusal = {"field": "actions.0.target", "error": "No such node."}
    page.route("**/api/runs/", lambda route: route.fulfill(status=400, json=refusal), times=1)
    assert edited(page, lambda: field("Seed").fill("2"))["actions"] == []
    assert edited(page, undo.click)["actions"] == [crash]
    assert edited(page, undo.click)["duration_ns"] == 60e9
    page.troubles[:] = [trouble for trouble in page.troubles if "400" not in trouble]


def test_an_edit_is_compared_only_under_the_same_faults(page):
    def resize(instances):
        part(page, "catalogue").click()
        field = page.get_by_role("complementary", name="Inspector").get_by_label("Instances").and_(page.locator("input")).first
        return edited(page, lambda: field.fill(str(instances)))

    compare = page.get_by_role("button", name="Compare", exact=True)
    web_shop(page)
    seek(page, 20)
    resize(3)
    expect(compare).to_be_visible()
    crashed = edited(page, lambda: choose(page, "crash catalogue-2"))
    expect(compare).to_have_count(0)
    resize(2)
    expect(compare).to_have_count(0)
    before, after = resize(3), resize(4)
    assert before["actions"] == crashed["journal"]
    compare.click()
    page.wait_for_url("**/compare/**")
    lanes = page.evaluate("fetch(location.pathname.replace('compare', 'api/comparisons')).then((reply) => reply.json())")["runs"]
    assert [(run["config"], run["actions"]) for run in lanes] == [(run["config"], run["actions"]) for run in (after, before)]
