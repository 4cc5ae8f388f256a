"""Edits a diagram on an interactive site."""

from tests.in_browser.stage import linked_id
from tests.in_browser.worker_messages import WATCH_WORKER


def edited(page, edit):
    """The id in the address after `edit`."""
    before = linked_id(page)
    edit()
    page.wait_for_url(lambda url: url.partition("#run=")[2] not in ("", before))
    return linked_id(page)


def setting(page, name):
    return page.get_by_role("complementary", name="Inspector").get_by_label(name).and_(page.locator("input")).first


def start(page):
    """An empty diagram that lasts 2.1 s, which gives the fewest segments."""
    page.add_init_script(WATCH_WORKER)
    page.goto("draw.html")
    setting(page, "Duration").fill("2.1")
