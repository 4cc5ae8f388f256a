"""A result belongs to the input that produced it. See also tests/browser/test_lost_connection.py."""

import json
import re
from dataclasses import replace

import pytest
from playwright.sync_api import Page, expect

from tests.front import fix_results, stress_results
from tests.front.fake_stage import FakeStage
from tests.front.site import Site
from tests.front.test_stage import PLAIN, box_of
from tests.front.traffic_guesses import GUESSES

pytestmark = pytest.mark.slow

OUTDATED = "[data-outdated]"
NOTICE = ".connection-notice"
SHOW_RESULT = """async () => {
  const { html, render } = await import("/static/distviz/lib/html.js");
  const { markOutdated } = await import("/static/distviz/lib/outdated.js");
  const { useResult } = await import("/static/distviz/lib/results.js");
  Object.assign(window, await import("/static/distviz/lib/rest.js"), { requests: [] });
  const Result = ({ input }) => {
    const request = () => new Promise((resolve, reject) => requests.push({ resolve, reject }));
    const { value, isOutdated, error } = useResult(input, request, { first: { input: "a", value: "A" } });
    return html`<output ...${markOutdated(isOutdated)}>${value}</output><samp>${error?.message}</samp>`;
  };
  const place = document.body.appendChild(document.createElement("div"));
  window.enter = (input) => render(html`<${Result} input=${input} />`, place);
  enter("a");
}"""
CLASSIFY = """async ([status, body]) => {
  const { ask, backend, Unreachable } = await import("/static/distviz/lib/rest.js");
  const broken = new ReadableStream({ pull: (stream) => stream.error(new TypeError("network error")) });
  backend.fetch = async () => new Response(body ?? broken, { status });
  return ask("GET", "/api/").catch((error) => error instanceof Unreachable);
}"""


@pytest.fixture
def result(page: Page, site: Site) -> Page:
    """A page with the result "A" of the input "a". The test settles its requests."""
    page.goto(f"{site}/tests/front/charts/blank.html?patched")
    page.add_style_tag(url="/static/distviz/style/base.css")
    page.evaluate(SHOW_RESULT)
    return page


def enter(page: Page, text: str, requests: int) -> None:
    """Change the input, and wait until there have been so many requests."""
    page.evaluate("(text) => enter(text)", text)
    page.wait_for_function("(count) => requests.length === count", arg=requests)


def test_an_old_result_is_dimmed_and_its_late_reply_is_dropped(result: Page) -> None:
    assert result.evaluate("() => (enter('b'), document.querySelector('output').hasAttribute('data-outdated'))")
    expect(result.locator("output")).to_have_css("opacity", "0.5")
    assert result.locator("output").get_attribute("data-outdated") in result.locator("output").aria_snapshot()
    enter(result, "b", requests=1)
    enter(result, "c", requests=2)
    result.evaluate("requests[1].resolve('C')")
    expect(result.locator(OUTDATED)).to_have_count(0)
    result.evaluate("requests[0].resolve('B'), new Promise(requestAnimationFrame)")
    expect(result.locator(f"output:not({OUTDATED})")).to_have_text("C")


def test_an_error_leaves_the_old_result_dimmed_and_ends_with_its_input(result: Page) -> None:
    enter(result, "b", requests=1)
    result.evaluate("requests[0].reject(new Refusal('No.'))")
    expect(result.locator("samp")).to_have_text("No.")
    expect(result.locator(OUTDATED)).to_have_text("A")
    enter(result, "a", requests=1)
    expect(result.locator("samp")).to_be_empty()
    expect(result.locator(f"{OUTDATED}, {NOTICE}")).to_have_count(0)


@pytest.mark.parametrize(
    "ending", ["requests[1].resolve('B')", "enter('a'); setTimeout(requests[1].reject, 0, new Unreachable(''))"], ids=["reply", "new input"]
)
def test_the_notice_lasts_as_long_as_a_request_is_retried(result: Page, ending: str) -> None:
    enter(result, "b", requests=1)
    result.evaluate("requests[0].reject(new Unreachable(''))")
    expect(result.get_by_role("alert")).to_be_visible()
    result.evaluate("dispatchEvent(new Event('online'))")
    enter(result, "b", requests=2)
    result.evaluate(ending)
    expect(result.locator(f"{OUTDATED}, {NOTICE}")).to_have_count(0)


def test_only_a_broken_response_or_a_gateway_means_a_lost_connection(result: Page) -> None:
    responses = [(200, None), (502, "<h1>Bad Gateway</h1>"), (503, json.dumps({"error": "Busy."})), (500, "")]
    assert [result.evaluate(CLASSIFY, response) for response in responses] == [True, True, False, False]


@pytest.mark.parametrize("results", [stress_results, fix_results], ids=["stress", "fix"])
def test_typed_traffic_dims_the_results_but_not_its_form(page: Page, site: Site, results) -> None:
    results.open_page(page, site, results.describe(replace(results.FINISHED, **GUESSES)))
    page.locator("#traffic-rate_per_s").fill("7")
    expect(page.locator(".stress-verdict")).to_have_css("opacity", "0.5")
    expect(page.locator(".stress-results").first).to_have_css("opacity", "0.5")
    expect(page.locator(".stress-traffic")).to_have_css("opacity", "1")
    page.locator("#traffic-rate_per_s").fill("")
    expect(page.locator(OUTDATED)).to_have_count(0)


@pytest.mark.proof
def test_a_pending_action_dims_the_results_and_undo_drops_its_branch(page: Page, site: Site) -> None:
    page.set_viewport_size({"width": 1440, "height": 900})
    page.emulate_media(reduced_motion="reduce")
    fake = FakeStage([("", PLAIN)])
    fake.open(page, site, t_ns=2_500_000_000)
    fake.wait_until_loaded(page)
    page.mouse.dblclick(*box_of(page, "server-3"))
    expect(page.locator(".branch-chip")).to_contain_text("server-3")
    fake.late, fake.branches = True, {"state": "running"}
    page.mouse.dblclick(*box_of(page, "server-2"))
    expect(page.locator(f".verdict-strip{OUTDATED}, .view-results{OUTDATED}")).to_have_count(2)
    fake.acts(2)
    page.locator(".toast").get_by_role("button", name="Undo").click()
    expect(page.locator(f".branch-chip, {OUTDATED}")).to_have_count(0)
    with page.expect_response(re.compile("/cancel/$")):
        fake.sockets[-1].send(fake.answers[0])
    expect(page.locator(".branch-chip")).to_have_count(0)
