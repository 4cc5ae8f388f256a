"""Draw an architecture, run it and inject a fault: the bottleneck is reported."""

import re
from itertools import pairwise

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import run_id, wait_until_done

pytestmark = pytest.mark.proof


def drag(page, source, target):
    """Draws a connection with the mouse."""
    ends = [page.locator(f'[data-part="{name}"]').bounding_box() for name in (source, target)]
    (x, y), (to_x, to_y) = ((box["x"] + box["width"] / 2, box["y"] + box["height"] / 2) for box in ends)
    page.mouse.move(x, y)
    page.mouse.down()
    page.mouse.move((x + to_x) / 2, (y + to_y) / 2)
    page.mouse.move(to_x, to_y)
    page.mouse.up()
    expect(page.get_by_role("status").filter(has_text=f"“{source}” now calls “{target}”.")).to_be_visible()


def test_cache_crash_in_drawn_diagram_moves_bottleneck_to_database(page):
    page.set_viewport_size({"width": 1440, "height": 1200})
    page.goto("/scenarios/architecture-shop-checkout/")
    page.get_by_role("button", name="New diagram").click()
    for title in ("Load balancer", "Service", "Service", "Cache", "Database"):
        page.get_by_role("button", name=f"Add: {title}", exact=True).click()
    for source, target in pairwise(("clients", "balancer", "service", "service_2", "cache", "store")):
        drag(page, source, target)
    page.locator('[data-part="store"]').click()
    page.get_by_label("Cores", exact=True).fill("1")
    page.get_by_role("group", name="CPU time per read").get_by_label("Mean service time", exact=True).fill("4")
    page.get_by_role("button", name="Run", exact=True).click()
    page.wait_for_url(re.compile("/runs/[0-9a-f-]{36}/"))
    wait_until_done(page, f"/api/runs/{run_id(page)}/")
    drawn = page.url.split("?")[0]
    page.goto(f"{drawn}?t=39")
    slowest = page.locator("dt").filter(has_text="largest share of latency").locator("+ dd")
    expect(slowest).to_contain_text("service")
    page.goto(f"{drawn}?t=10")
    expect(slowest).to_be_visible()
    page.keyboard.press("Control+k")
    page.keyboard.type("crash cache")
    expect(page.locator(".palette li").first).to_have_text(re.compile("Crash: cache-0"))
    page.keyboard.press("Enter")
    page.wait_for_url(lambda url: drawn not in url)
    wait_until_done(page, f"/api/runs/{run_id(page)}/")
    page.goto(f"{page.url.split('?')[0]}?t=39")
    expect(slowest).to_contain_text("store")
