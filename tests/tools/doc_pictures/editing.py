"""The recipes of the page "Test a config"."""

import re

from tests.tools.doc_pictures.film import Film
from tests.tools.doc_pictures.visit import TRANSITIONS_MS, Visit

DROPPING_STEP = "12"
"""Of the playback, while the original's first rollout drops requests."""


def edit_sample(visit: Visit) -> bytes:
    page = visit.page
    page.goto("/test/")
    visit.press("NGINX")
    page.locator(".cm-line", has_text="upstream shop").click()
    page.keyboard.press("End")
    page.keyboard.insert_text("\n        least_conn;")
    page.locator(".edit-table [data-change=worse]").first.click()
    page.locator(".config-note:not([data-outdated])").get_by_role("button", name="Apply").wait_for()
    return visit.photograph()


def edit_manifests(visit: Visit) -> bytes:
    page = visit.page
    page.goto("/test/")
    visit.press("Kubernetes")
    page.locator(".cm-line", has_text=re.compile(" seconds: 5")).click()
    page.keyboard.press("End")
    page.keyboard.press("Backspace")
    page.keyboard.insert_text("15")
    page.locator(".edit-verdict", has_text="is safe if").wait_for()
    page.locator(".edit-lane").nth(1).wait_for()
    page.get_by_role("slider", name="Time").fill(DROPPING_STEP)
    return visit.photograph()


def film_edit(visit: Visit) -> bytes:
    """A line is typed, makes a test worse, and the note's remedy is applied. The waits for results are cut."""
    page, film = visit.page, Film(visit, 1280, 846)
    apply = page.locator(".config-note:not([data-outdated])").get_by_role("button", name="Apply")
    fault = page.locator(".edit-lanes").get_by_text("returns errors").first
    page.goto("/test/")
    visit.press("NGINX")
    apply.wait_for()
    page.locator(".cm-line", has_text="upstream shop").click()
    page.keyboard.press("End")
    page.wait_for_timeout(TRANSITIONS_MS)
    film.shoot(2)
    page.keyboard.insert_text("\n        least_conn;")
    film.shoot(0.5)
    page.locator(".edit-table [data-change=worse]").first.click()
    apply.wait_for()
    page.locator(".cm-line", has_text="server 10.0.1.11").scroll_into_view_if_needed()
    fault.wait_for()
    for _frame in range(12):
        film.shoot(0.25)
    apply.hover()
    film.shoot(1.5)
    apply.click()
    page.get_by_role("heading", name="improves").filter(has_not_text="worse").wait_for()
    page.locator(".edit-verdict", has_text="Reverting").wait_for()
    page.wait_for_timeout(TRANSITIONS_MS)
    fault.wait_for()
    film.shoot(4)
    return film.encode()
