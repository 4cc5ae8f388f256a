"""Edits a diagram in the running product, and waits for its run."""

import re

from playwright.sync_api import expect

from tests.browser.conftest import run_id, wait_until_done


def saved(page) -> dict:
    """The run on the stage, once it is that of the diagram and has finished."""
    expect(page.locator(".trail-note", has_text=re.compile("^saved$"))).to_be_attached()
    return wait_until_done(page, f"/api/runs/{run_id(page)}/")


def edited(page, edit) -> dict:
    """The run that `edit` leads to."""
    before = run_id(page)
    edit()
    page.wait_for_url(lambda url: before not in url)
    return saved(page)


def drop(page, name, text):
    transfer = page.evaluate_handle(
        """([name, text]) => {
        const transfer = new DataTransfer();
        transfer.items.add(new File([text], name));
        return transfer;
    }""",
        [name, text],
    )
    page.get_by_role("application").dispatch_event("drop", {"dataTransfer": transfer})
