"""The page of a stress test in made-up states. See also tests/browser/test_stress_page.py."""

import re
from dataclasses import replace

import pytest
from playwright.sync_api import Locator, Page, expect

from simulator.scenarios.document import parse
from simulator.studies.stress.request import read_request
from simulator.studies.stress.verdict.model import Line, Offer, StressCell, StressResult
from tests.front.site import Site, told
from tests.front.stress_results import API, CHART, FINISHED, LEAST, OWN, RANDOM, STARTED, describe, open_page, record_starts

pytestmark = pytest.mark.slow

CROSSED_LABELS = """() => [...document.querySelectorAll(".stress-label")].filter((label) => {
  const box = label.getBBox();
  const isInside = ({ x, y }) => x > box.x && x < box.x + box.width && y > box.y && y < box.y + box.height;
  const points = (line) => Array.from({ length: line.getTotalLength() }, (_, length) => line.getPointAtLength(length));
  return [...document.querySelectorAll(".stress-line")].flatMap(points).some(isInside);
}).map((label) => label.textContent)"""


def find_cell(page: Page, key: str) -> Locator:
    return page.locator(f'[data-cell="{key}"]')


def submit(page: Page) -> None:
    page.get_by_role("button", name="Run the stress test").click()


def test_unusable_log_shows_the_lines_to_add_and_no_table(page: Page, site: Site) -> None:
    lines = ("log_format distviz '$request_time';", "access_log distviz.log distviz;")
    result = StressResult("strategies", "Log", {}, FINISHED.measures, (), (), report=FINISHED.report, log_lines=lines)
    site.answer(f"{API}1/", lambda _: told(describe(result)))
    open_page(page, site, describe(result))
    expect(page.locator(".stress-verdict pre")).to_have_text("\n".join(lines))
    expect(page.locator("table")).to_have_count(0)


@pytest.mark.proof
def test_focus_and_selection_survive_new_cells_and_sorting(page: Page, site: Site) -> None:
    feed = open_page(page, site, describe(STARTED, "running"))
    for rows, key in [((OWN, LEAST, RANDOM), "least/slow"), ((OWN, RANDOM, LEAST), "least/none"), ((LEAST, RANDOM, OWN), "own/none")]:
        find_cell(page, key).click()
        feed.update(describe(replace(STARTED, rows=rows), "running"))
        expect(page.locator("tbody th span")).to_have_text([row.title for row in rows])
        expect(find_cell(page, key)).to_be_focused()
    feed.update(describe(FINISHED))
    expect(page.locator(".stress-verdict h2 span")).to_have_text(["Least connections", "round robin"])
    expect(find_cell(page, "own/none")).to_be_focused()
    expect(page.locator(".stress-panel h2")).to_have_text("Cause 1")


@pytest.mark.proof
def test_arrow_keys_select_and_the_address_restores_the_view(page: Page, site: Site) -> None:
    open_page(page, site, describe(FINISHED), "#other=a%2Fb")
    expect(page.locator("h1")).to_have_text("Stress test: <shop>.conf")
    expect(find_cell(page, "least/errors")).to_have_accessible_name("17\u00a0% worse (test failed)")
    page.get_by_role("button", name="p99").click()
    expect(page.get_by_role("list", name="Legend")).to_contain_text("Failed or late")
    expect(find_cell(page, "least/errors")).not_to_contain_text("worse")
    for key in ["Tab", "ArrowRight", "ArrowDown", "ArrowDown", "ArrowLeft"]:
        page.keyboard.press(key)
        page.evaluate("new Promise(requestAnimationFrame)")
    expect(find_cell(page, "random/slow")).to_be_focused()
    assert page.url.endswith("#other=a%2Fb&row=random&test=slow&measure=p99")
    page.reload()
    expect(page.locator('.stress-cell[aria-pressed="true"]')).to_contain_text("1100 ms")
    expect(page.locator(".stress-panel h2")).to_have_text("Cause 11")


def test_a_cancelled_test_keeps_its_cells_and_can_run_again(page: Page, site: Site) -> None:
    states = [describe(STARTED, "running")]
    site.answer(f"{API}1/", lambda _: told(states[-1]))
    site.answer("/api/experiments/1/cancel/", lambda _: states.append(describe(STARTED, "cancelled")) or told({}))
    bodies = record_starts(site)
    open_page(page, site, states[0], "#row=least&test=slow")
    page.get_by_role("button", name="Cancel").click()
    expect(page.locator(".stress-verdict h2")).to_have_text("The stress test was cancelled")
    expect(page.locator(".stress-panel h2")).to_have_text("This cell was not computed")
    expect(find_cell(page, "own/slow")).to_contain_text("8 %")
    page.get_by_role("button", name="Run again").click()
    page.wait_for_url("**/experiments/2/")
    assert bodies == [{"load": 2, "stress_test": "1"}]


def test_a_failed_test_shows_its_error_as_text(page: Page, site: Site) -> None:
    feed = open_page(page, site, describe(STARTED, "running", mine=False))
    expect(page.get_by_role("progressbar")).to_be_visible()
    expect(page.get_by_role("button", name="Cancel")).to_have_count(0)
    feed.update(describe(STARTED, "failed", error="<b>Out of memory</b>", mine=False))
    expect(page.locator(".stress-verdict.is-failure p")).to_have_text("<b>Out of memory</b>")
    expect(page.get_by_role("button", name="Run again")).to_be_visible()


def test_cells_arrive_over_the_socket_and_a_refusal_ends_them(page: Page, site: Site) -> None:
    polls: list[object] = []
    site.answer(f"{API}1/", lambda asked: polls.append(asked) or told({}))
    feed = open_page(page, site, describe(STARTED, "running"))
    feed.update(describe(replace(STARTED, rows=(OWN, RANDOM, STARTED.rows[2])), "running"))
    expect(find_cell(page, "random/slow")).to_contain_text("11 %")
    feed.refuse("It was deleted.")
    expect(page.locator(".stress-verdict.is-failure p")).to_have_text("It was deleted.")
    assert polls == []


def test_a_page_without_its_socket_uses_rest_until_the_socket_is_back(page: Page, site: Site) -> None:
    site.answer(f"{API}1/", lambda _: told(describe(replace(STARTED, rows=(OWN, RANDOM, STARTED.rows[2])), "running")))
    feed = open_page(page, site, describe(STARTED, "running"))
    feed.is_up = False
    feed.drop()
    expect(find_cell(page, "random/slow")).to_contain_text("11 %")
    feed.update(describe(FINISHED))
    feed.is_up = True
    expect(find_cell(page, "least/errors")).to_contain_text("17 %")


def test_a_phone_shows_the_selected_cell_between_its_name_and_its_passes(page: Page, site: Site) -> None:
    page.set_viewport_size({"width": 390, "height": 844})
    open_page(page, site, describe(FINISHED))
    row = page.get_by_role("row").filter(has_text="Least connections")
    boxes = [part.bounding_box() for part in (row.locator("th"), find_cell(page, "least/errors"), row.locator(".stress-passes"))]
    edges = [edge for box in boxes if box for edge in (box["x"], box["x"] + box["width"])]
    assert [0, *edges, 390] == sorted([0, *edges, 390])
    find_cell(page, "own/none").click()
    expect(page.locator(".stress-panel > .button")).to_be_in_viewport()


def test_an_offer_is_the_next_step_and_warnings_are_one_click_away(page: Page, site: Site) -> None:
    bodies = record_starts(site)
    open_page(page, site, describe(replace(FINISHED, offer=Offer("Test at 70 % load", {"load": 3.5}))))
    expect(page.get_by_text("Few requests.")).to_be_hidden()
    page.get_by_role("button", name="Warnings: 1").click()
    expect(page.get_by_text("Few requests.")).to_be_visible()
    page.get_by_role("button", name="Test at 70 % load").click()
    page.wait_for_url("**/experiments/2/")
    assert bodies == [{"load": 3.5, "stress_test": "1"}]


def test_computed_rows_unfold_without_a_request(page: Page, site: Site) -> None:
    folded = replace(RANDOM, is_folded=True, cells=(StressCell("none"), *RANDOM.cells[1:]))
    open_page(page, site, describe(replace(FINISHED, rows=(OWN, LEAST, folded), more=None)))
    expect(page.get_by_role("rowheader")).to_have_count(2)
    page.get_by_role("button", name="1 more strategy").click()
    find_cell(page, "random/none").click()
    expect(page.locator(".stress-panel h2")).to_have_text("This test does not apply here")
    expect(page.locator(".stress-panel button")).to_have_count(0)


@pytest.mark.proof
def test_edited_faults_are_a_valid_request_and_errors_appear_at_their_field(page: Page, site: Site) -> None:
    site.answer(f"{API}$", lambda _: told({"error": "Too slow.", "field": "tests.0.params.factor"}, 400))
    open_page(page, site, describe(FINISHED))
    page.get_by_role("button", name="Edit faults").click()
    page.get_by_role("checkbox", name="No fault").uncheck()
    page.get_by_role("checkbox", name="Crash").check()
    page.get_by_role("button", name="Add a custom test").click()
    page.get_by_label("At, action 1").fill("12")
    slowdown = page.get_by_label("Slowdown", exact=True)
    for text, error in [("0", "This must be at least 1."), ("9", "Too slow.")]:
        slowdown.fill(text)
        submit(page)
        expect(slowdown).to_have_accessible_description(error)
    assert ["400" in trouble for trouble in page.troubles] == [True]
    page.troubles.clear()
    expect(page.get_by_label("Error rate", exact=True)).to_have_value("100")
    page.get_by_label("Error rate", exact=True).fill("25")
    bodies = record_starts(site)
    submit(page)
    page.wait_for_url("**/experiments/2/")
    assert bodies[0].pop("stress_test") == "1"
    tests = read_request(bodies[0]).tests or []
    assert {test.key: test.params for test in tests} == {"slow": {"factor": 9}, "errors": {"share": 0.25}, "crash": {}, "custom-1": {}}
    assert [(action.at_ns, action.target) for action in tests[-1].actions] == [(12_000_000_000, "server-0")]


@pytest.mark.proof
def test_an_edited_scenario_is_sent_with_the_same_choices(page: Page, site: Site) -> None:
    bodies = record_starts(site)
    open_page(page, site, describe(FINISHED))
    page.get_by_role("button", name="Configure").click()
    page.get_by_role("button", name="Edit the scenario").click()
    page.get_by_label("Title", exact=True).fill("Black Friday")
    page.get_by_role("textbox", name="Rate", exact=True).fill("321")
    submit(page)
    page.wait_for_url("**/experiments/2/")
    document = parse(bodies[0].pop("document")).document()
    assert (document["title"], document["config"]["arrivals"]["rate_per_s"]) == ("Black Friday", 321)
    assert bodies == [{"load": 2, "seeds": None, "proxy": None, "strategies": []}]


@pytest.mark.soak_except("apart")
@pytest.mark.parametrize(
    ("values", "labelled"),
    [((0.1,) * 10 + (0.26,) * 40 + (0.1,) * 10, 2), ((0.02, 0.3) * 30, 0), ((None,) * 60, 1)],
    ids=["apart", "tangled", "empty"],
)
def test_every_line_is_named_and_no_line_crosses_a_name(page: Page, site: Site, values: tuple[float | None, ...], labelled: int) -> None:
    chart = replace(CHART, lines=(Line("Least connections", values, "least"), CHART.lines[1]))
    row = replace(LEAST, cells=tuple(replace(cell, chart=chart) for cell in LEAST.cells))
    open_page(page, site, describe(replace(FINISHED, rows=(OWN, row))))
    expect(page.locator(".stress-label, .stress-chart li")).to_have_text([re.compile("Least connections|Round robin")] * 2)
    assert page.locator(".stress-label").count() >= labelled
    assert page.evaluate(CROSSED_LABELS) == []
