"""What is typed into a form is read as it was meant, is not cut without notice, and survives a reload."""

import re

import pytest
from playwright.sync_api import Page, expect

from tests.front import pages
from tests.front.fake_stage import FakeStage
from tests.front.module_calls import ASK
from tests.front.site import ROOT, Answer, Site, told
from tests.typed_numbers import READINGS

pytestmark = pytest.mark.slow

RESTORE = "Restore the values that you last entered"
LANES = [{"title": name, "config": {"strategy": {"name": name}}} for name in ("random", "round_robin")]


def open_form(page: Page, site: Site, panel: str, data: dict[str, object]) -> None:
    site.answer("/page.html", lambda _: Answer(pages.html(panel, data)))
    site.answer("/api/", lambda _: told({"warnings": []}))
    page.goto(f"{site}/page.html")


def call(page: Page, site: Site, module: str, name: str, calls: list[list[object]]) -> list[object]:
    page.goto(f"{site}/tests/front/charts/blank.html")
    return [page.evaluate(ASK, [module, name, *given]) for given in calls]


def test_the_browser_reads_numbers_as_python_does(page: Page, site: Site) -> None:
    found = call(page, site, "lib/typed_numbers.js", "readField", [[text, is_integer] for text, is_integer, _ in READINGS])
    assert found == [text if value is None else value for text, _, value in READINGS]


@pytest.mark.parametrize(
    ("bounds", "accepted"), [({"minimum": 1, "maximum": 3}, [1, 2, 3]), ({"exclusiveMinimum": 1, "exclusiveMaximum": 3}, [2])]
)
def test_a_bound_is_accepted_unless_it_is_exclusive(page: Page, site: Site, bounds: dict[str, int], accepted: list[int]) -> None:
    problems = call(page, site, "lib/typed_numbers.js", "numberProblem", [[bounds, value] for value in range(5)])
    assert [value for value, problem in enumerate(problems) if not problem] == accepted


def test_no_page_leaves_a_number_to_the_browser() -> None:
    folders = [ROOT / "static" / "distviz", ROOT / "templates", ROOT / "simulator" / "web" / "templates"]
    files = [file for folder in folders for file in folder.rglob("*") if file.suffix in (".js", ".html")]
    assert [file.name for file in files if re.search('type="number"|valueAsNumber', file.read_text(encoding="utf-8"))] == []


def test_a_comma_between_digits_does_not_separate_the_values_of_an_axis(page: Page, site: Site) -> None:
    axis = {"how": "list", "list": "1, 2.5;3 0,5 1,000,"}
    assert call(page, site, "experiment/axes.js", "valuesOf", [[axis, {}]]) == [[1, 2.5, 3, "0,5", "1,000"]]


def test_an_invalid_duration_is_not_blamed_on_the_warm_up(page: Page, site: Site) -> None:
    [problems] = call(page, site, "setup/scenario_document.js", "frameProblems", [[{"duration_s": 0, "warm_up_s": 0, "seed": 1}]])
    assert [problem["path"] for problem in problems] == ["duration_s"]


def test_a_component_name_that_is_too_long_is_an_error(page: Page, site: Site) -> None:
    errors = call(page, site, "systems/architecture/editor/errors.js", "nameError", [["x" * 40, []], ["x" * 41, []]])
    assert [bool(error) for error in errors] == [False, True]


def test_an_action_takes_a_decimal_comma_and_refuses_an_ambiguous_one(page: Page, site: Site) -> None:
    fake = FakeStage([("", {"servers": 6})])
    fake.open(page, site, t_ns=0)
    expect(page.locator("caption").filter(has_text="Servers of").first).to_be_attached()
    page.locator(".lane-canvas").focus()
    for key in ("n", "n", "n", "Enter"):
        page.keyboard.press(key)
    page.get_by_role("menuitem", name=re.compile("^Slow down")).click()
    for text in ("1,500", "2,5"):
        page.get_by_label("Slowdown factor").fill(text)
        page.get_by_role("button", name="Apply").click()
    assert fake.until(lambda: fake.asked_for(do="act"))[0]["action"]["params"] == {"factor": 2.5}


def test_space_presses_a_button_only_if_the_keyboard_focused_it(page: Page, site: Site) -> None:
    page.goto(f"{site}/tests/front/charts/blank.html")
    page.evaluate("""async () => {
      const { listen } = await import("/static/distviz/lib/keys.js");
      window.events = [];
      document.body.innerHTML = "<button>Crash</button><button>Other</button>";
      document.querySelector("button").onclick = () => events.push("press");
      listen(document, () => ({ Space: () => events.push("pause") }));
    }""")
    page.get_by_text("Crash").click()
    for key in ("Space", "Space", "Enter", "Tab", "Shift+Tab", "Space"):
        page.keyboard.press(key)
    page.get_by_text("Crash").click()
    page.keyboard.press("Space")
    assert page.evaluate("events") == ["press", "pause", "pause", "press", "press", "press", "pause"]


def test_a_new_scenario_starts_afresh_and_offers_the_last_draft(page: Page, site: Site) -> None:
    data = pages.data()
    data["scenario"]["unsaved"] = True
    open_form(page, site, "scenario", data)
    seed = page.get_by_label("Seed", exact=True)
    default = seed.input_value()
    seed.fill("77")
    page.reload()
    expect(seed).to_have_value("77")
    page.goto(f"{site}/tests/front/charts/blank.html")
    page.goto(f"{site}/page.html")
    expect(seed).to_have_value(default)
    page.get_by_role("button", name=RESTORE).click()
    expect(seed).to_have_value("77")
    seed.fill("78")
    page.go_back()
    page.go_back()
    expect(seed).to_have_value("77")


def test_the_lanes_of_a_new_comparison_survive_a_reload(page: Page, site: Site) -> None:
    open_form(page, site, "compare_new", pages.data(lanes=LANES, lanes_at_most=4))
    page.get_by_role("button", name="Add a lane").click()
    page.get_by_label("Title of lane 3").fill("Third")
    page.reload()
    expect(page.get_by_label("Title of lane 3")).to_have_value("Third")


def test_keeping_only_one_lane_survives_a_reload(page: Page, site: Site) -> None:
    open_form(page, site, "scenario", pages.data(edited_lanes=LANES))
    page.get_by_role("button", name="Keep only this lane: random").click()
    page.reload()
    expect(page.get_by_label("Seed", exact=True)).to_be_visible()
    expect(page.locator(".carried-lanes")).to_have_count(0)


def test_a_full_field_shows_its_limit(page: Page, site: Site) -> None:
    open_form(page, site, "compare_new", pages.data(lanes=LANES, lanes_at_most=4))
    page.get_by_label("Title of lane 1").fill("x" * 101)
    expect(page.get_by_role("alert")).to_contain_text("100")
    page.keyboard.press("Backspace")
    expect(page.get_by_role("alert")).to_have_count(0)
