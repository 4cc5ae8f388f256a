"""An interactive site in a subfolder of a plain file server, and a page that fails its test on an error or a request to another host."""

from contextlib import nullcontext

import pytest

from tests.conftest import PATIENCE_MS
from tests.in_browser.host import hosted
from tests.in_browser.pyodide import require_runtime

SCENARIOS = ("raft-first-election", "one-slow-server", "architecture-cold-starts", "store-causal")
"""The playground of the lesson uses the form of the last one."""
SERVER = "https://distviz.example/"
"""Only linked to, never requested."""


@pytest.fixture(scope="session")
def site_folder(tmp_path_factory):
    from simulator.web.course.site import Site

    require_runtime()
    folder = tmp_path_factory.mktemp("host") / "lab"
    Site(folder, SERVER, lessons=["basics"], interactive=True).write([], SCENARIOS, lambda _done, _total: None)
    return folder


@pytest.fixture(scope="session")
def host(site_folder):
    with hosted(site_folder) as running:
        yield running


@pytest.fixture(scope="session")
def site(host):
    """The URL of the English pages, with a final slash."""
    return f"{host.url}en/"


@pytest.fixture(params=["native", pytest.param("pyodide", marks=pytest.mark.soak)])
def either_engine(request, host):
    """For a test of a page rather than of the engine: the proofs give it the native engine (host.py), and the soak Pyodide."""
    with host.native_engine() if request.param == "native" else nullcontext():
        yield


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
