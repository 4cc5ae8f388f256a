"""An interactive site in a subfolder of a plain file server, and a page that fails its test on an error or a request to another host."""

import pytest

from tests.conftest import PATIENCE_MS
from tests.in_browser.pyodide import require_runtime
from tests.lessons.exported import served

SCENARIOS = ("raft-first-election", "one-slow-server")
SERVER = "https://distviz.example/"
"""Only linked to, never requested."""


@pytest.fixture(scope="session")
def site_folder(tmp_path_factory):
    from simulator.web.course.site import Site

    require_runtime()
    folder = tmp_path_factory.mktemp("host") / "lab"
    Site(folder, SERVER, interactive=True).write([], SCENARIOS, lambda _done, _total: None)
    return folder


@pytest.fixture(scope="session")
def site(site_folder):
    """The URL of the English pages, with a final slash."""
    with served(site_folder.parent) as url:
        yield f"{url}lab/en/"


@pytest.fixture
def reader(browser, site):
    """A first visit. `requests` lists the URLs that it has asked for, and a test may clear `errors` that it expects."""
    with browser.new_context(base_url=site, viewport={"width": 1440, "height": 900}, reduced_motion="reduce") as context:
        page = context.new_page()
        page.set_default_timeout(PATIENCE_MS)
        page.requests, page.errors = [], []
        context.on("request", lambda request: page.requests.append(request.url))
        page.on("pageerror", lambda error: page.errors.append(str(error)))
        page.on("console", lambda message: message.type == "error" and page.errors.append(message.text))
        yield page
    assert page.errors == []
    assert [url for url in page.requests if not url.startswith((site.removesuffix("en/"), "blob:", "data:"))] == []
