"""The course as a learner uses it, on a server and as a static site."""

import re

import pytest
from playwright.sync_api import expect

from simulator.scenarios.course import library
from simulator.scenarios.library import builtin
from tests.browser.accessibility import barriers
from tests.browser.concept_page import answer, open_concept
from tests.browser.conftest import CONCEPT

pytestmark = pytest.mark.proof

PAINTED = """() => {
  const colours = (canvas) => {  // of a copy: Chromium warns when a canvas is read twice
    const copy = new OffscreenCanvas(canvas.width, canvas.height).getContext('2d', { willReadFrequently: true });
    copy.drawImage(canvas, 0, 0);
    return new Set(new Uint32Array(copy.getImageData(0, 0, canvas.width, canvas.height).data.buffer)).size;
  };
  const painted = (lane) => [...lane.querySelectorAll('canvas')].some((canvas) => canvas.width && canvas.height && colours(canvas) > 20);
  const lanes = [...document.querySelectorAll('.live-lanes .lane')];
  return lanes.length > 0 && lanes.every(painted);
}"""


def first_of_each_system():
    return {builtin()[library.page(key).question.scenario].system: key for key in reversed(library.chapter_keys())}


def expect_time(page, t_ns):
    question = library.page(CONCEPT).question
    share = (t_ns - question.from_ns) / (question.until_ns - question.from_ns)
    at = "document.querySelector('.live-track').style.getPropertyValue('--at')"
    page.wait_for_function(f"(share) => Math.abs({at} - share) < 1e-9", arg=share)


@pytest.mark.usefixtures("autoplay")
def test_the_outcome_stays_hidden_until_the_learner_has_chosen(page):
    question = library.page(CONCEPT).question
    open_concept(page, f"/learn/{CONCEPT}/")
    expect(page.locator(".predict :checked")).to_have_count(0)
    expect_time(page, question.pause_ns)  # it plays up to the question, and stops
    page.get_by_role("slider", name="Time").press("End")
    page.get_by_role("button", name="Run it and see").click()  # without a choice
    expect_time(page, question.pause_ns)
    expect(page.get_by_text(question.explanation.en)).to_have_count(0)
    expect(page.locator(".scenario-name small").first).to_be_hidden()
    page.emulate_media(reduced_motion="reduce")  # skips the playback of the rest
    answer(page, right=False)
    expect(page.locator(".predict-result")).to_have_text(f"Not what happened. {question.explanation.en}")
    expect_time(page, question.until_ns)


def test_the_first_answer_is_kept_and_counts_as_progress(page):
    open_concept(page, f"/learn/{CONCEPT}/")
    with page.expect_response("**/api/course/answers/"):
        answer(page, right=True)
    page.get_by_role("button", name="Ask me again").dispatch_event("click", {"detail": 2})  # a double click answers once
    expect(page.locator(".predict-result")).to_contain_text(library.page(CONCEPT).question.explanation.en)
    page.get_by_role("button", name="Ask me again").click()
    expect(page.locator(".predict :checked")).to_have_count(0)
    expect_time(page, library.page(CONCEPT).question.pause_ns)
    with page.expect_response("**/api/course/answers/"):
        answer(page, right=False)
    open_concept(page, f"/learn/{CONCEPT}/")
    expect(page.locator(".predict-result")).to_contain_text("Correct.")
    page.goto("/learn/")
    expect(page.locator("[data-done]")).to_have_text(re.compile(r"^1 of \d+ questions"))
    page.once("dialog", lambda dialog: dialog.accept())
    page.get_by_role("button", name="Reset my progress").click()
    expect(page.locator("[data-done]")).to_have_text(re.compile(r"^0 of "))


def test_answering_by_keyboard_on_a_phone_keeps_the_focus_and_shows_the_verdict(page):
    page.set_viewport_size({"width": 390, "height": 640})
    open_concept(page, f"/learn/{CONCEPT}/")
    page.locator(".predict input").first.check()
    page.keyboard.press("Enter")
    expect(page.get_by_role("button", name="Ask me again")).to_be_focused()
    verdict = page.get_by_role("link", name="Read the explanation")
    expect(verdict).to_be_in_viewport()
    verdict.click()
    expect(page.locator(".predict-result")).to_be_in_viewport()


def test_an_answer_counts_only_once_it_is_saved_and_can_be_sent_again(page):
    page.route("**/api/course/answers/", lambda route: route.fulfill(status=503), times=2)
    open_concept(page, f"/learn/{CONCEPT}/")
    for right in (False, True):
        with page.expect_response("**/api/course/answers/"):
            answer(page, right)
        expect(page.locator(".predict-result")).to_contain_text("could not be saved")
        page.get_by_role("button", name="Ask me again").click()
    expect(page.locator("[data-done]")).to_have_text(re.compile("^0 of "))
    page.get_by_role("button", name="Try again").click()
    expect(page.locator("[data-done]")).to_have_text(re.compile("^1 of "))
    assert page.request.get("/api/course/progress/").json()["answers"][CONCEPT] != library.page(CONCEPT).question.answer
    page.troubles[:] = [trouble for trouble in page.troubles if "503" not in trouble]


def test_progress_kept_by_the_browser_moves_to_the_server(page):
    question, scenario = library.page(CONCEPT).question, library.page(CONCEPT).scenarios[0]
    kept = {"answers": {"removed-concept": "a", CONCEPT: question.answer}, "scenarios": [scenario]}
    page.goto("/jsi18n/")  # a course page that is still loading would start the transfer early
    page.evaluate("(kept) => localStorage.setItem('distviz.course', JSON.stringify(kept))", kept)
    page.route("**/api/course/scenarios/", lambda route: route.fulfill(status=503), times=1)
    with page.expect_response("**/api/course/scenarios/"):
        page.goto("/learn/")
    expect(page.locator("[data-done]")).to_have_text(re.compile("^1 of "))
    assert page.request.get("/api/course/progress/").json()["scenarios"] == []
    page.reload()
    page.wait_for_function("() => localStorage.getItem('distviz.course') === '{}'")
    moved = page.request.get("/api/course/progress/").json()
    assert (moved["answers"], moved["scenarios"]) == ({CONCEPT: question.answer}, [scenario])
    page.troubles[:] = [trouble for trouble in page.troubles if "503" not in trouble and "400" not in trouble]


def test_the_back_button_shows_the_current_progress(page):
    page.goto("/learn/glossary/")  # pages are cached by cookie, and the first visit sets it
    page.goto("/learn/")
    open_concept(page, f"/learn/{CONCEPT}/")
    with page.expect_response("**/api/course/answers/"):
        answer(page, right=True)
    page.go_back()
    expect(page.locator("[data-done]")).to_have_text(re.compile("^1 of "))
    page.go_forward()
    expect(page.locator(".predict-result")).to_contain_text("Correct.")


def test_a_picture_that_fails_to_load_says_so_and_can_be_retried(page):
    page.route("**/learn/*/trace/**", lambda route: route.fulfill(status=503), times=1)
    page.goto(f"/learn/{CONCEPT}/")
    expect(page.locator(".live-waiting")).to_contain_text("still starting or busy")
    page.get_by_role("button", name="Try again").click()
    page.wait_for_function(PAINTED)
    page.troubles[:] = [trouble for trouble in page.troubles if "503" not in trouble]


@pytest.mark.soak_except("architecture")  # the other tests draw a protocol
@pytest.mark.parametrize("system", sorted(first_of_each_system()))
def test_the_live_picture_of_each_system_is_drawn_and_fits_a_phone(page, system):
    page.set_viewport_size({"width": 390, "height": 844})
    open_concept(page, f"/learn/{first_of_each_system()[system]}/")
    page.wait_for_function(PAINTED)
    assert page.evaluate("document.documentElement.scrollWidth") <= 390


def test_the_glossary_finds_a_term_by_its_synonym_in_either_language(page):
    page.goto("/learn/glossary/")
    for words, term in [("join the SHORTEST queue", "Least connections"), ("最短队列", "Least connections"), ("cap", "CAP theorem")]:
        page.get_by_role("searchbox").fill(words)
        expect(page.get_by_role("main").get_by_role("heading", level=3)).to_have_text([re.compile(f"^{term}")])


@pytest.mark.soak
def test_the_course_has_no_accessibility_violations(page):
    page.goto("/learn/")
    found = list(barriers(page))
    page.goto("/learn/glossary/")
    page.get_by_role("searchbox").fill("raft")  # the entries are all alike
    found += barriers(page)
    open_concept(page, f"/learn/{CONCEPT}/")
    found += barriers(page)
    answer(page, right=False)
    expect(page.locator(".predict-result")).to_contain_text("Not what happened.")
    assert [*found, *barriers(page)] == []


def test_the_static_site_plays_keeps_progress_and_says_what_needs_a_server(page, site, views):
    requested = []
    note = lambda request: requested.append(request.url)  # noqa: E731
    page.on("request", note)
    open_concept(page, f"{site}en/concept-{CONCEPT}.html")
    page.wait_for_function(PAINTED)
    answer(page, right=True)
    page.locator("[data-scenario] a").first.click()
    page.locator(".story-title").last.click()
    expect(page.locator(".story-offer")).to_be_visible()
    found = list(barriers(page, views=views))
    page.set_viewport_size({"width": 1440, "height": 900})
    page.get_by_role("link", name="中文").click()
    expect(page.locator(".story-back")).to_contain_text("领导者选举")
    page.get_by_role("link", name="English").click()
    page.locator(".story-back").click()
    expect(page.locator("[data-scenario].done")).to_have_count(1)
    expect(page.locator(".predict-result")).to_contain_text("Correct.")
    page.get_by_role("link", name="Needs a server: how to get one").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("This needs a distviz server")
    found += barriers(page, views=views)
    page.goto(site)
    page.set_viewport_size({"width": 1440, "height": 900})
    page.get_by_role("link", name="中文").click()
    expect(page.locator("[data-kept]")).to_have_text(re.compile("浏览器"))
    page.remove_listener("request", note)
    assert found == []
    assert [url for url in requested if not url.startswith(site)] == []
