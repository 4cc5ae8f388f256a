"""The diagram editor on the setup page: editing with mouse and keyboard, and running the result."""

import pytest
from playwright.sync_api import expect

from simulator.scenarios import library
from tests.front.canvas import add, part
from tests.front.diagram_editor import more, sent

pytestmark = pytest.mark.proof


@pytest.mark.soak_except("panel")
@pytest.mark.parametrize("control", ["card", "panel"])
def test_undo_works_at_once_after_the_focused_control_is_removed(sheet, control):
    page, _posted = sheet("architecture-three-layers")
    add(page, "Cache")
    page.evaluate("() => { window.setTimeout = () => 0; }")  # a busy browser handles keys before timers
    part(page, "cache").press("Enter")
    (part(page, "cache") if control == "card" else page.get_by_role("button", name="Connect to…")).press("Delete")
    expect(part(page, "cache")).to_have_count(0)
    page.keyboard.press("Control+z")
    expect(part(page, "cache")).to_have_count(1)


def test_component_rename_updates_threat_and_undo_reverts_only_the_name(sheet):
    page, posted = sheet(threats={"stolen": {"thieves": "customers"}})
    thieves = page.get_by_label("Attacking clients", exact=True)
    part(page, "customers").click()
    more(page)
    for typed in ("buy", "buyers"):
        page.get_by_label("Name", exact=True).first.fill(typed)
        expect(thieves).to_have_value(typed)
    page.get_by_label("Stolen at", exact=True).fill("7")
    for button, name in (("Remove", ""), ("Undo", "buyers"), ("Undo", "customers")):
        page.get_by_role("button", name=button, exact=True).first.click()
        expect(thieves).to_have_value(name)
    expect(page.get_by_label("Stolen at", exact=True)).to_have_value("7")
    page.get_by_role("button", name="Redo", exact=True).click()
    stolen = sent(page, posted)["threats"]["stolen"]
    assert (stolen["thieves"], stolen["at_s"]) == ("buyers", 7)


def test_rename_in_comparison_lane_submits_updated_threat(sheet):
    parts = library.builtin()["architecture-shop-checkout"].document()["config"]["parts"]
    lanes = [{"title": name, "config": {"parts": parts}} for name in "AB"]
    page, posted = sheet(panel="compare_new", threats={"stolen": {"thieves": "customers"}}, lanes=lanes, lanes_at_most=4)
    lane = page.get_by_role("region", name="Lane 2")
    part(lane, "customers").press("Enter")
    page.keyboard.press("F2")
    lane.get_by_label("Name", exact=True).first.fill("buyers")
    page.keyboard.press("Enter")
    page.get_by_role("button", name="Start the comparison").click()
    page.wait_for_url("**/runs/x/")
    first, second = (lane["config"] for lane in posted[-1]["lanes"])
    assert "threats" not in first and second["threats"]["stolen"]["thieves"] == "buyers"


def test_nested_steps_and_validation_error_in_unselected_component(sheet):
    page, posted = sheet()
    part(page, "mailer").click()
    more(page, "Steps, autoscaling and more")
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
    alert = page.get_by_role("alert").filter(has_text="Instances: This must be at least 1.")
    alert.get_by_role("button", name="mailer").click()
    page.get_by_label("Instances", exact=True).fill("2")
    mailer = next(component for component in sent(page, posted)["parts"] if component["name"] == "mailer")
    ((call,),) = mailer["endpoints"][0]["steps"][-1]["branches"]
    assert (call["part"], call["endpoint"], mailer["instances"]) == ("products", "write", 2)


def test_provider_preset_sets_function_limits(sheet):
    page, posted = sheet("architecture-cold-starts")
    part(page, "thumbnails").click()
    more(page)
    provider = page.get_by_label("Preset", exact=True)
    expect(provider).to_have_value("")
    provider.select_option("Azure Functions, Consumption plan, HTTP")
    expect(provider).to_have_value("azure_functions")
    expect(page.get_by_text("Adds one instance per second")).to_be_visible()
    function = sent(page, posted)["parts"][1]
    assert (function["name"], function["concurrency"], function["limit"], function["wait_s"]) == ("thumbnails", 100, 200, 230)
    assert function["steps"][0]["time"]["mean_ms"] == 400 and "rate_per_s" not in function
