"""Creates runs that other visitors can open."""

from tests.browser.conftest import wait_until_done
from tests.browser.page_api import posted


def shared_run(page, key):
    """The id of a finished run that anybody with the link can see."""
    page.goto("/accounts/login/")
    run = posted(page, "/api/runs/", {"scenario": key})["id"]
    token = next(cookie["value"] for cookie in page.context.cookies() if cookie["name"] == "csrftoken")
    assert page.request.patch(f"/api/runs/{run}/", data={"visibility": "unlisted"}, headers={"X-CSRFToken": token, "Referer": page.url}).ok
    wait_until_done(page, f"/api/runs/{run}/")
    return run
