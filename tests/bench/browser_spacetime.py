"""Space-time diagram with 100,000 messages: time to first render, frame rate while panning, and seek latency."""

import random

from playwright.sync_api import Page

from tests.bench._browser import frame_rate, static_page
from tests.browser.page_api import entry
from tests.front.large_runs import drawn, open_messages, show_all_messages, zoom_in

SEEKS = 100

PAN = """frames => new Promise((done) => {
    const canvas = document.querySelector('.spacetime-canvas');
    const { left, top } = canvas.getBoundingClientRect();
    const began = performance.now();
    let [made, before, worst] = [0, began, 0];
    const next = (now) => {
        worst = Math.max(worst, now - before);
        before = now;
        if (made++ === frames) return done({ rate: 1000 * frames / (performance.now() - began), worst });
        const deltaY = made % 80 < 40 ? 37 : -37;
        canvas.dispatchEvent(new WheelEvent('wheel', { deltaY, clientX: left + 500, clientY: top + 300, bubbles: true, cancelable: true }));
        return requestAnimationFrame(next);
    };
    requestAnimationFrame(next);
})"""

SEEK = """times => new Promise(async (done) => {
    const track = document.querySelector('.timeline-track');
    const { left, top, width } = track.getBoundingClientRect();
    const frame = () => new Promise(requestAnimationFrame);
    const taken = [];
    for (const share of times) {
        const at = { clientX: left + share * width, clientY: top + 5, button: 0, pointerId: 1, bubbles: true };
        const began = performance.now();
        track.dispatchEvent(new PointerEvent('pointerdown', at));
        track.dispatchEvent(new PointerEvent('pointerup', at));
        await frame();
        await frame();
        taken.push(performance.now() - began);
    }
    done(taken);
})"""


def main() -> None:
    for measure in (diagram, seeking):
        with static_page() as (page, site):
            open_messages(page, site)
            measure(page)


def diagram(page: Page) -> None:
    tab = page.get_by_role("tab", name="Space-time")
    tab.evaluate("tab => tab.addEventListener('click', () => performance.mark('clicked'), true)")
    tab.click()
    first = entry(page, "first diagram")["startTime"] - entry(page, "clicked")["startTime"]
    show_all_messages(page)
    print(f"{drawn(page)['messages']:,} messages: first render {first:.0f} ms after the click")
    for zooms in range(10):
        shown = drawn(page)
        if zooms % 3 == 0 or shown["arrows"] > 1100:  # views with the most arrows are the slowest
            print(f"panning with {shown['messages']:,} messages in view, {shown['arrows']:,} drawn as arrows: {frame_rate(page, PAN)}")
        zoom_in(page)


def seeking(page: Page) -> None:
    uniform = random.Random(1).random
    timings = sorted(page.evaluate(SEEK, [uniform() for _ in range(SEEKS)]))
    print(
        f"seek to a random time: median {timings[SEEKS // 2]:.0f} ms, p95 {timings[SEEKS * 95 // 100 - 1]:.0f} ms, max {timings[-1]:.0f} ms"
    )
