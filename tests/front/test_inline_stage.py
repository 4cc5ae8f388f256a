"""A stage in a notebook's output plays, waits while it is off screen, and leaves the page around it alone."""

import re

import pytest
from playwright.sync_api import expect

import distviz
from tests.conftest import PATIENCE_MS

pytestmark = pytest.mark.proof

FRAMES = "count => new Promise((done) => { const next = () => (count-- ? requestAnimationFrame(next) : done()); next(); })"
START = re.compile(r"^0(\.0+)? s")


def show(page, html):
    page.goto("data:text/html,")  # Chromium 159 crashes on a sandboxed iframe in a page that has never navigated
    page.set_content(f"<!doctype html>{html}")


def test_output_plays_inline(browser):
    output = distviz.simulate("paxos-lost-disk")._repr_html_()
    with browser.new_context(viewport={"width": 1200, "height": 900}, offline=True, reduced_motion="no-preference") as context:
        context.set_default_timeout(PATIENCE_MS)
        page, errors = context.new_page(), []
        page.on("pageerror", lambda error: errors.append(error.message))
        page.on("console", lambda message: message.type == "error" and errors.append(message.text))
        show(page, f'<input>{output}<div style="height: 3000px"></div>{output}')
        page.focus("input")
        first, second = (page.frame_locator(f"iframe >> nth={number}") for number in (0, 1))
        expect(first.locator(".transport-now")).not_to_have_text(START)
        expect(second.locator(".stage")).to_have_count(0)
        assert page.evaluate("[document.activeElement.tagName, scrollY]") == ["INPUT", 0]

        page.evaluate("scrollTo(0, 1e6)")
        expect(second.locator(".transport-now")).not_to_have_text(START)
        hidden_at = first.locator(".transport-now").text_content()
        page.evaluate(FRAMES, 30)
        assert first.locator(".transport-now").text_content() == hidden_at

        second.locator(".timeline-flag:not(.of-history)").first.click()
        expect(second.locator(".why-slice")).to_contain_text("acceptor-")
        page.keyboard.press("Escape")
        second.get_by_role("tab", name="Log", exact=True).click()
        top = page.evaluate("scrollBy(0, -600), scrollY")
        second.locator(".log-row").last.evaluate("row => row.scrollIntoView({ block: 'nearest' })")
        page.evaluate(FRAMES, 5)
        assert page.evaluate("scrollY") == top
        assert errors == []


def test_comparison_starts_although_one_lane_is_decoded_first(browser):
    output = distviz.compare("one-slow-server", ["round_robin", "least_connections"])._repr_html_()
    with browser.new_context(viewport={"width": 1200, "height": 1400}, offline=True, reduced_motion="no-preference") as context:
        context.set_default_timeout(PATIENCE_MS)
        page = context.new_page()
        show(page, output)
        expect(page.frame_locator("iframe").locator(".transport-now")).to_have_text(re.compile(r"^[1-9]"))
