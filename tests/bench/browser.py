"""End-to-end response times and frame rate, measured in a browser."""

import re
import statistics

from playwright.sync_api import Locator, Page, expect

from tests.bench._browser import frame_rate, product_page
from tests.browser.conftest import find_server, run_button, run_id, run_scenario, seek, wait_until_done
from tests.browser.page_api import entry, mark, post
from tests.front.hands import point_on

CLICKS = 20
STEP_LABELS = {"page": "page shown", "first picture": "first frame"}
STEADY_LOAD = "Steady load: queueing at 60 % utilisation"

BUSY = {
    "format": "distviz-scenario/1",
    "system": "load_balancer",
    "title": "Two thousand in flight",
    "seed": 1,
    "duration_s": 60,
    "config": {
        "arrivals": {"law": "poisson", "rate_per_s": 5000},
        "servers": [{"count": 200, "slots": 1}],
        "service": {"law": "exponential", "mean_ms": 30},
        "client_delay": {"law": "constant", "delay_ms": 150},
        "server_delay": {"law": "constant", "delay_ms": 40},
    },
}


def main() -> None:
    with product_page() as page:
        large_run(page)
        for scenario in ("Paxos: duelling proposers cause a livelock", STEADY_LOAD):
            opening(page, scenario, cached=True)
            opening(page, scenario, cached=False)
        branching(page, STEADY_LOAD, 30, None)
        branching(page, "Paxos: duelling proposers cause a livelock", 1, "acceptor-2")
        branching(page, "Raft: leader in a minority partition", 1, "server-2")
        for measure in (playing, scrubbing):
            open_busy_run(page)
            measure(page)


def relative_position(canvas, at: tuple[float, float]) -> dict:
    """Convert page coordinates to coordinates relative to the canvas."""
    area = canvas.bounding_box()
    return {"x": at[0] - area["x"], "y": at[1] - area["y"]}


def with_seed(button: Locator, seed: int) -> None:
    """Add an unused seed to the form of `button`, so that the run is not cached."""
    button.evaluate(
        """(button, value) => button.form.append(
        Object.assign(document.createElement('input'), { type: 'hidden', name: 'seed', value }))""",
        str(1_000_000 + seed),
    )


def run_and_watch(page: Page, seed: int) -> tuple[float, float]:
    """Milliseconds from pressing Run to the first frame and to the last segment, for 60 s at 5,000 requests/s with a new seed."""
    button = run_button(page, "Power of two choices across 200 servers")
    with_seed(button, seed)
    button.evaluate("button => button.form.addEventListener('submit', () => sessionStorage.setItem('pressed', Date.now()))")
    button.click()
    page.wait_for_url(re.compile("/runs/[0-9a-f-]{36}/"))
    pressed = float(page.evaluate("sessionStorage.getItem('pressed')"))
    return mark(page, "first picture") - pressed, mark(page, "whole run") - pressed


def large_run(page: Page) -> None:
    run_and_watch(page, 0)  # the workers and the browser's cache are warm from here on
    timings = [run_and_watch(page, 1 + number) for number in range(5)]
    first, complete = (statistics.median(column) for column in zip(*timings, strict=True))
    print(f"60 s at 5,000 requests/s: first frame {first:.0f} ms after pressing Run, all segments {complete:.0f} ms (medians of 5)")


def opening(page: Page, scenario: str, cached: bool) -> None:
    timings = [time_opening(page, scenario, None if cached else seed) for seed in range(CLICKS // 2 + 1)][1:]
    steps = ", ".join(f"{label} {statistics.median(timing[name] for timing in timings):.0f} ms" for name, label in STEP_LABELS.items())
    print(f"{scenario}, {'cached' if cached else 'uncached'}, from pressing Run: {steps} (medians of {len(timings)})")


def time_opening(page: Page, scenario: str, seed: int | None) -> dict[str, float]:
    """When each step finished, in ms since Run was pressed. A seed forces an uncached run."""
    button = run_button(page, scenario)
    if seed is not None:
        with_seed(button, seed)
    button.evaluate("""button => {
        button.form.addEventListener('submit', () => performance.mark('pressed'), { capture: true });
        document.addEventListener('distviz:shown', () => performance.mark('page'));
    }""")
    button.hover()
    page.wait_for_load_state("networkidle")
    button.click()
    times = {name: entry(page, name)["startTime"] for name in ("pressed", "page", "first picture")}
    return {name: at - times["pressed"] for name, at in times.items() if name != "pressed"}


def branching(page: Page, scenario: str, at_s: float, node: str | None) -> None:
    run_scenario(page, scenario)
    wait_until_done(page, f"/api/runs/{run_id(page)}/")
    page.keyboard.press("Home")
    seek(page, at_s)
    canvas, timings = page.get_by_role("application"), []
    position = find_server(page)[1] if node is None else relative_position(canvas, point_on(page, node))
    for click in range(CLICKS):
        seek(page, at_s * (1 + click / 100))  # the same action at the same time would be cached
        parent = page.url.split("?")[0]
        canvas.dblclick(position=position)
        expect(page).not_to_have_url(re.compile(re.escape(parent)))
        timings.append(entry(page, "act->frame")["duration"])
        page.evaluate("performance.clearMeasures()")
        if click < CLICKS - 1:
            page.go_back()
            expect(page).to_have_url(re.compile(re.escape(parent)))
    print(
        f"{scenario}: click to first changed frame: median {statistics.median(timings):.0f} ms, "
        f"max {max(timings):.0f} ms over {CLICKS} clicks"
    )


def open_busy_run(page: Page) -> None:
    """Open the stage of a run with 200 servers and about 2,000 requests in flight, and wait for all its segments."""
    run = post(page, "/api/runs/", {"document": BUSY})
    wait_until_done(page, f"/api/runs/{run['id']}/")
    page.goto(f"/runs/{run['id']}/?t=10")
    mark(page, "whole run")


def playing(page: Page) -> None:
    page.get_by_role("button", name="Play", exact=True).click()
    expect(page.get_by_role("button", name="Pause", exact=True)).to_be_visible()
    print(f"200 servers, 2,000 requests in flight: {frame_rate(page)}")


def scrubbing(page: Page) -> None:
    page.evaluate("""() => document.querySelector('.timeline-track').addEventListener('pointerdown', () => {
        const start = performance.now();
        requestAnimationFrame(() => requestAnimationFrame(() => performance.measure('scrub', { start, end: performance.now() })));
    }, true)""")
    for at_s in (7, 52, 13, 44, 21, 36, 29, 58, 3, 48):
        seek(page, at_s)
    page.evaluate("new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(done))))")
    timings = page.evaluate("performance.getEntriesByName('scrub').map((each) => each.duration)")
    print(
        f"scrubbing within loaded segments: median {statistics.median(timings):.0f} ms, max {max(timings):.0f} ms over {len(timings)} seeks"
    )
