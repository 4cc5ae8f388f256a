"""The diagram editor on the setup page: editing with mouse and keyboard, and running the result."""

import re
from itertools import pairwise

import pytest
from playwright.sync_api import expect

from simulator.runs.systems import nodes_of, systems
from simulator.scenarios import library
from simulator.scenarios.document import parse
from simulator.systems.architecture.threats import Threats
from tests.front import pages
from tests.front.site import Answer, told


@pytest.fixture
def sheet(page, site):
    """Open the setup form of a built-in architecture. Returns the page and the bodies posted to the server."""
    posted = []
    page.set_viewport_size({"width": 1440, "height": 1200})

    def show(key="architecture-shop-checkout", panel="scenario", threats=None, **more):
        document = library.builtin()[key].document()
        if threats:
            document = document | {"config": document["config"] | {"threats": threats}}
        system = next(system for system in systems() if system["key"] == "architecture")
        scenario = {"key": key, "title": key, "text": "", "compare_url": "/compare/new/", "document": document, "nodes": nodes_of(document)}
        given = pages.data(system=system, scenario=scenario, document=document, **more)
        site.answer("/page.html", lambda _one: Answer(pages.html(panel, given)))
        site.answer("/api/", lambda request: (posted.append(request.json()), told({"url": "/runs/x/"}, 201))[1])
        site.answer("/runs/x/", lambda _one: Answer(pages.GONE))
        page.goto(f"{site}/page.html")
        expect(page.locator("[data-part]").first).to_be_visible()
        return page, posted

    return show


def sent(page, posted):
    """Click Run and return the submitted config, validated as the server would."""
    page.get_by_role("button", name="Run", exact=True).click()
    page.wait_for_url("**/runs/x/")
    return parse(posted[-1]["document"]).document()["config"]


def part(page, name):
    """A component on the canvas."""
    return page.locator(f'[data-part="{name}"]')


def drag(page, source, target):
    """Draws a connection with the mouse."""
    part(page, source).scroll_into_view_if_needed()
    ends = [part(page, name).bounding_box() for name in (source, target)]
    (x, y), (to_x, to_y) = ((box["x"] + box["width"] / 2, box["y"] + box["height"] / 2) for box in ends)
    page.mouse.move(x, y)
    page.mouse.down()
    page.mouse.move((x + to_x) / 2, (y + to_y) / 2)
    page.mouse.move(to_x, to_y)
    page.mouse.up()
    expect(page.get_by_role("status").filter(has_text=f"“{source}” now calls “{target}”.")).to_be_visible()


@pytest.mark.proof
def test_architecture_is_drawn_from_an_empty_canvas(sheet):
    page, posted = sheet()
    page.get_by_role("button", name="New diagram").click()
    expect(page.locator("[data-part]")).to_have_count(1)
    expect(page.get_by_text("The clients have nothing to call")).to_be_visible()
    for title in ("Load balancer", "Service", "Service", "Cache"):
        page.get_by_role("button", name=f"Add: {title}", exact=True).click()
    page.get_by_role("button", name="Add: Database", exact=True).drag_to(page.locator(".diagram-canvas"))
    expect(page.get_by_text("“balancer” has no target yet")).to_be_visible()
    for source, target in pairwise(("clients", "balancer", "service", "service_2", "cache", "store")):
        drag(page, source, target)
    part(page, "service").click()
    page.get_by_label("Name", exact=True).first.fill("Shop front")
    page.get_by_label("Instances", exact=True).fill("3")
    config = sent(page, posted)
    parts = {component["name"]: component for component in config["parts"]}
    assert list(parts) == ["clients", "balancer", "shop_front", "service_2", "cache", "store"]
    assert parts["clients"]["asks"][0]["part"] == "balancer"
    assert parts["balancer"]["target"] == "shop_front" and parts["cache"]["target"] == "store"
    assert [step["do"] for step in parts["shop_front"]["endpoints"][0]["steps"]] == ["work", "call"]
    assert parts["service_2"]["endpoints"][0]["steps"][1]["part"] == "cache" and parts["shop_front"]["instances"] == 3
    assert config["links"] == []


def test_keyboard_connect_delete_undo_and_redo(sheet):
    page, _posted = sheet("architecture-three-layers")
    names = page.locator("[data-part]").evaluate_all("(all) => all.map((one) => one.dataset.part)")
    page.get_by_role("button", name="Add: Database").press("Enter")
    part(page, names[1]).press("Enter")
    page.get_by_role("button", name="Connect to…").press("Enter")
    expect(page.get_by_role("status").filter(has_text="Select the component")).to_be_visible()
    part(page, names[0]).press("Enter")
    expect(page.get_by_text("Clients only send requests and cannot be called.")).to_be_visible()
    part(page, names[1]).press("Delete")
    expect(part(page, names[1])).to_have_count(0)
    page.keyboard.press("Control+z")
    page.keyboard.press("Control+z")
    expect(page.locator("[data-part]")).to_have_count(len(names))
    page.keyboard.press("Control+Shift+z")
    expect(page.locator("[data-part]")).to_have_count(len(names) + 1)


@pytest.mark.proof
def test_edited_connection_gets_its_own_link_settings(sheet):
    page, posted = sheet()
    page.get_by_role("button", name="New diagram").click()
    page.get_by_role("button", name="Add: Database").click()
    page.get_by_role("button", name="clients calls store").first.press("Enter")
    timeout = page.get_by_label("Timeout", exact=True)
    timeout.fill("250")
    timeout.press("Control+z")
    expect(timeout).to_have_value("1000")
    timeout.fill("300")
    (link,) = sent(page, posted)["links"]
    assert (link["source"], link["target"], link["timeout_ms"], link["tries"]) == ("clients", "store", 300, 1)


@pytest.mark.proof
def test_threat_is_configured_in_the_form(sheet):
    page, posted = sheet()
    stolen = page.locator("fieldset", has=page.locator("legend", has_text="Stolen tokens")).last
    stolen.get_by_label("Attacking clients", exact=True).fill("customers")
    assert sent(page, posted)["threats"]["stolen"]["thieves"] == "customers"


@pytest.mark.proof
def test_component_rename_updates_threat_and_undo_reverts_only_the_name(sheet):
    page, posted = sheet(threats={"stolen": {"thieves": "customers"}})
    thieves = page.get_by_label("Attacking clients", exact=True)
    part(page, "customers").click()
    for typed in ("buy", "buyers"):
        page.get_by_label("Name", exact=True).first.fill(typed)
        expect(thieves).to_have_value(typed)
    page.get_by_label("Stolen at", exact=True).fill("7")
    for button, name in (("New diagram", ""), ("Undo", "buyers"), ("Undo", "customers")):
        page.get_by_role("button", name=button, exact=True).click()
        expect(thieves).to_have_value(name)
    expect(page.get_by_label("Stolen at", exact=True)).to_have_value("7")
    page.get_by_role("button", name="Redo", exact=True).click()
    stolen = sent(page, posted)["threats"]["stolen"]
    assert (stolen["thieves"], stolen["at_s"]) == ("buyers", 7)


@pytest.mark.proof
def test_rename_in_comparison_lane_submits_updated_threat(sheet):
    parts = library.builtin()["architecture-shop-checkout"].document()["config"]["parts"]
    lanes = [{"title": name, "config": {"parts": parts}} for name in "AB"]
    page, posted = sheet(panel="compare_new", threats={"stolen": {"thieves": "customers"}}, lanes=lanes, lanes_at_most=4)
    lane = page.get_by_role("region", name="Lane 2")
    part(lane, "customers").press("Enter")
    lane.get_by_label("Name", exact=True).first.fill("buyers")
    page.get_by_role("button", name="Start the comparison").click()
    page.wait_for_url("**/runs/x/")
    first, second = (lane["config"] for lane in posted[0]["lanes"])
    assert "threats" not in first and second["threats"]["stolen"]["thieves"] == "buyers"


@pytest.mark.proof
def test_nested_steps_and_validation_error_in_unselected_component(sheet):
    page, posted = sheet()
    part(page, "mailer").click()
    page.get_by_role("button", name="Add: Parallel").click()
    page.get_by_text("Parallel", exact=True).first.click()
    page.get_by_role("button", name="Add a branch").click()
    branch = page.get_by_role("group", name="Branch 1")
    branch.get_by_role("button", name="Add: Call").click()
    branch.get_by_text("Call", exact=True).first.click()
    branch.get_by_label("Component", exact=True).select_option("products")
    branch.get_by_label("Endpoint", exact=True).select_option("write")
    page.get_by_label("Instances", exact=True).fill("0")
    part(page, "payment").click()
    page.get_by_role("button", name="Run", exact=True).click()
    alert = page.get_by_role("alert").filter(has_text="mailer, Instances: This must be at least 1.")
    alert.get_by_role("button", name="mailer").click()
    page.get_by_label("Instances", exact=True).fill("2")
    mailer = next(component for component in sent(page, posted)["parts"] if component["name"] == "mailer")
    ((call,),) = mailer["endpoints"][0]["steps"][-1]["branches"]
    assert (call["part"], call["endpoint"], mailer["instances"]) == ("products", "write", 2)


@pytest.mark.proof
def test_deleting_a_component_in_one_lane_removes_its_links(sheet):
    parts = library.builtin()["architecture-shop-checkout"].document()["config"]["parts"]
    page, posted = sheet(panel="compare_new", lanes=[{"title": name, "config": {"parts": parts}} for name in "AB"], lanes_at_most=4)
    lane = page.get_by_role("region", name="Lane 2")
    lane.locator('[data-part="mails"]').press("Delete")
    page.get_by_role("button", name="Start the comparison").click()
    page.wait_for_url("**/runs/x/")
    first, second = ({link["target"] for link in lane["config"]["links"]} for lane in posted[0]["lanes"])
    assert first - second == {"mails", "mailer"}
    assert "mails" not in {component["name"] for component in posted[0]["lanes"][1]["config"]["parts"]}


SMALL = {
    "parts": [
        {"kind": "clients", "name": "people", "asks": [{"part": "door", "endpoint": "buy"}]},
        {"kind": "balancer", "name": "door", "target": "shop"},
        {"kind": "service", "name": "shop", "endpoints": [{"name": "buy", "steps": [
            {"do": "work"}, {"do": "together", "branches": [[{"do": "call", "part": "store", "endpoint": "read"}]]},
            {"do": "saga", "steps": [
                {"part": "store", "endpoint": "write", "undo": ""}, {"part": "bank", "endpoint": "pay", "undo": "refund"}]}]}]},
        {"kind": "service", "name": "bank", "endpoints": [{"name": "pay", "steps": []}, {"name": "refund", "steps": []}]},
        {"kind": "store", "name": "store"}],
    "links": [{"source": "shop", "target": "store"}, {"source": "shop", "target": "bank"}],
    "actions": [
        {"kind": "crash", "target": "store-0", "params": {}}, {"kind": "partition", "target": "", "params": {"groups": "shop-0|bank-0"}}],
}


@pytest.fixture
def edit(page, site):
    """edit(name, *given) -> the result of applying a function from edits.js to the SMALL diagram."""
    page.goto(f"{site}/tests/front/charts/blank.html")
    return lambda name, *given, drawing=SMALL: page.evaluate("""async ([drawing, name, given]) => {
        const edits = await import("/static/distviz/systems/architecture/editor/edits.js");
        return edits[name](drawing, ...given);
    }""", [drawing, name, given])


def named(drawing, name):
    """The component with this name."""
    return next(component for component in drawing["parts"] if component["name"] == name)


def test_removing_a_component_removes_references(edit):
    left = edit("remove", "store")
    assert [step["do"] for step in named(left, "shop")["endpoints"][0]["steps"]] == ["work", "saga"]
    assert [step["part"] for step in named(left, "shop")["endpoints"][0]["steps"][1]["steps"]] == ["bank"]
    assert left["links"] == SMALL["links"][1:] and left["actions"] == SMALL["actions"][1:]
    assert named(edit("remove", "shop"), "door")["target"] == ""


def test_renaming_a_component_or_endpoint_updates_references(edit):
    now = edit("rename", "shop", "kiosk")
    assert named(now, "door")["target"] == "kiosk" and {link["source"] for link in now["links"]} == {"kiosk"}
    assert now["actions"][1]["params"]["groups"] == "kiosk-0|bank-0"
    now = edit("renameEndpoint", "shop", 0, "order")
    assert named(now, "people")["asks"][0]["endpoint"] == "order" and named(now, "shop")["endpoints"][0]["name"] == "order"
    now = edit("renameEndpoint", "bank", 1, "back")
    assert named(now, "shop")["endpoints"][0]["steps"][2]["steps"][1] == {"part": "bank", "endpoint": "pay", "undo": "back"}


def test_threats_are_updated_on_rename_and_cleared_on_removal(edit):
    def naming(name):
        return {key: {field: name if value == "" else value for field, value in threat.items()}
                for key, threat in Threats().model_dump().items()}

    drawing = SMALL | {"threats": naming("store")}
    assert edit("rename", "store", "ledger", drawing=drawing)["threats"] == naming("ledger")
    drawing["threats"]["forged"]["source"] = "shop"
    assert edit("remove", "bank", drawing=drawing)["threats"] == drawing["threats"]
    assert edit("remove", "store", drawing=drawing)["threats"] == naming("")


def test_publish_step_tracks_rename_and_removal_of_its_targets(edit):
    step = {"do": "publish", "part": "ledger", "queue": "events"}
    drawing = {"parts": [{"kind": "service", "name": "shop", "endpoints": [{"name": "get", "steps": [step]}]},
                         {"kind": "store", "name": "ledger"}, {"kind": "queue", "name": "events", "target": ""}],
               "links": [], "actions": []}
    now = edit("rename", "events", "news", drawing=drawing)
    assert named(now, "shop")["endpoints"][0]["steps"] == [{"do": "publish", "part": "ledger", "queue": "news"}]
    for gone in ("ledger", "events"):
        assert named(edit("remove", gone, drawing=drawing), "shop")["endpoints"][0]["steps"] == []


def test_connect_depends_on_component_kind_and_disconnect_reverts_it(edit):
    now = edit("connect", "bank", "store")
    assert named(now, "bank")["endpoints"][0]["steps"] == [{"do": "call", "part": "store"}]
    assert edit("disconnect", "bank", "store", drawing=now) == SMALL
    assert named(edit("connect", "door", "bank"), "door")["target"] == "bank"
    assert [call["part"] for call in named(edit("connect", "people", "bank"), "people")["asks"]] == ["door", "bank"]
    assert edit("connect", "shop", "store") == SMALL


@pytest.mark.parametrize(("source", "target", "why"), [
    ("shop", "shop", "itself"), ("store", "shop", "cannot call other components"), ("shop", "people", "cannot be called"),
    ("bank", "door", "circular dependency"), ("shop", "store", "^$")])
def test_invalid_connection_reports_reason(edit, source, target, why):
    assert re.search(why, edit("connectionError", source, target))


@pytest.mark.proof
def test_provider_preset_sets_function_limits(sheet):
    page, posted = sheet("architecture-cold-starts")
    part(page, "thumbnails").click()
    provider = page.get_by_label("Preset", exact=True)
    expect(provider).to_have_value("")
    provider.select_option("Azure Functions, Consumption plan, HTTP")
    expect(provider).to_have_value("azure_functions")
    expect(page.get_by_text("Adds one instance per second")).to_be_visible()
    function = sent(page, posted)["parts"][1]
    assert (function["name"], function["concurrency"], function["limit"], function["wait_s"]) == ("thumbnails", 100, 200, 230)
    assert function["steps"][0]["time"]["mean_ms"] == 400 and "rate_per_s" not in function
