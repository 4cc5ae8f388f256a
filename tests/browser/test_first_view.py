"""The first view of the main pages, with their real style sheets, modules and headers. Django answers in this process, without a worker."""

import shutil
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import Route, expect

from tests.front.sandbox.server import running
from tests.front.sandbox.visitor import sandbox_database  # noqa: F401


@pytest.fixture
def phone(browser, sandbox_database, tmp_path, django_db_blocker):  # noqa: F811
    """A page 390 pixels wide. `troubles` lists its errors."""
    with django_db_blocker.unblock(), running(Path(shutil.copy(sandbox_database, tmp_path))) as server:

        def answer(route: Route) -> None:
            address = urlsplit(route.request.url)
            response = server.call(server.client.get, f"{address.path}?{address.query}")
            route.fulfill(status=response.status_code, headers=dict(response.items()), body=response.getvalue())

        page = browser.new_page(base_url="http://127.0.0.1", viewport={"width": 390, "height": 844})
        page.troubles = []
        page.on("pageerror", lambda error: page.troubles.append(error.message))
        page.on("console", lambda message: message.type == "error" and page.troubles.append(f"{message.text} {message.location['url']}"))
        page.route("**/*", answer)
        yield page
        page.close()


def test_pages_load_without_an_error_and_fit_a_phone(phone):
    for path, control in [("/scenarios/calm/", "Run"), ("/judge/", "Show an example")]:
        phone.goto(path)
        expect(phone.get_by_role("button", name=control, exact=True).first).to_be_visible()
        assert phone.troubles == []
        assert phone.evaluate("document.documentElement.scrollWidth") == 390
