"""The time from an edit of a diagram with a dozen components to its new picture, with the cursor early, midway and late in the run."""

import statistics

from playwright.sync_api import Page

from tests.bench._browser import product_page
from tests.browser.conftest import run_id, wait_until_done
from tests.browser.page_api import mark, post
from tests.front.canvas import part

EDITS, TARGET_MS = 9, 1000
CASES = [(400, 35), (1000, 5), (1000, 30), (1000, 45), (1000, 60)]
"""(requests/s, the cursor in s). The run lasts 60 s."""
PAUSE_MS = 500
"""Before an edit, so that it is not taken for one of a series of clicks."""
TIME_CLICK = """button => {
    let clicked;
    button.addEventListener("click", () => (clicked = performance.now()), { capture: true, once: true });
    window.edited = new Promise((done) => new PerformanceObserver((entries, observer) => {
        const [frame] = entries.getEntriesByName("edited frame");
        if (frame) observer.disconnect();
        if (frame) done(frame.startTime - clicked);
    }).observe({ type: "mark" }));
}"""
"""The page reports the time itself, because polling it would take a third of a core."""


def service(name: str, *calls: dict) -> dict:
    steps = [{"do": "work", "time": {"law": "exponential", "mean_ms": 4}}, *({"do": "call", **call} for call in calls)]
    return {"kind": "service", "name": name, "instances": 2, "cores": 4, "endpoints": [{"steps": steps}]}


def dozen(rate_per_s: int) -> dict:
    """A shop in which a request makes four to five calls."""
    parts = [
        {"kind": "clients", "name": "users", "arrivals": {"law": "poisson", "rate_per_s": rate_per_s}, "asks": [{"part": "gateway"}]},
        {"kind": "gateway", "name": "gateway", "target": "balancer"},
        {
            "kind": "balancer",
            "name": "balancer",
            "routes": [{"target": "catalogue", "weight": 3}, {"target": "search"}, {"target": "checkout"}],
        },
        service("catalogue", {"part": "products", "endpoint": "read", "cache": "cache"}),
        service("search", {"part": "products", "endpoint": "read"}),
        service("checkout", {"part": "payments"}, {"part": "orders", "endpoint": "write"}, {"part": "events"}),
        service("payments"),
        service("mailer"),
        {"kind": "cache", "name": "cache", "target": "", "hit_share": 0.9},
        {"kind": "queue", "name": "events", "target": "mailer"},
        {"kind": "store", "name": "products", "cores": 16},
        {"kind": "store", "name": "orders", "cores": 16},
    ]
    return {"format": "distviz-scenario/1", "system": "architecture", "title": "A dozen", "duration_s": 60, "config": {"parts": parts}}


def time_edit(page: Page) -> float:
    """Milliseconds from a click that adds an instance to the first frame of the new run."""
    wait_until_done(page, f"/api/runs/{run_id(page)}/")
    button = page.get_by_role("button", name="Increase: Instances")
    page.wait_for_timeout(PAUSE_MS)
    button.evaluate(TIME_CLICK)
    button.click()
    return page.evaluate("window.edited")


def main() -> None:
    with product_page() as page:
        page.goto("/draw/")
        for seed, (rate_per_s, at_s) in enumerate(CASES):
            run = post(page, "/api/runs/", {"document": dozen(rate_per_s) | {"seed": seed}})
            page.goto(f"/runs/{run['id']}/?t={at_s}")
            mark(page, "whole run")
            part(page, "catalogue").click()
            timings = [time_edit(page) for _ in range(EDITS + 1)][1:]
            median = statistics.median(timings)
            print(
                f"12 components, {rate_per_s:,} requests/s, cursor at {at_s} s: edit to new picture: "
                f"median {median:.0f} ms, max {max(timings):.0f} ms over {EDITS} edits "
                f"(target {TARGET_MS:,} ms: {'met' if median < TARGET_MS else 'MISSED'})"
            )
