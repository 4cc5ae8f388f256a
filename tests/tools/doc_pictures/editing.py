"""The recipe for the guide to the page "Test a config"."""

from tests.tools.doc_pictures.visit import Visit


def edit_sample(visit: Visit) -> bytes:
    page = visit.page
    page.goto("/test/")
    visit.press("NGINX")
    page.locator(".cm-line", has_text="upstream shop").click()
    page.keyboard.press("End")
    page.keyboard.insert_text("\n        least_conn;")
    page.locator(".edit-table [data-change=worse]").first.click()
    page.locator(".config-note:not(.is-stale)").get_by_role("button", name="Apply").wait_for()
    return visit.photograph()
