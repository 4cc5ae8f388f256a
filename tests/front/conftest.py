"""For the tests of the browser's modules: a server of the repository's files, and a page on it."""

import pytest

from tests.conftest import PATIENCE_MS
from tests.front.diagram_editor import draw, sheet  # noqa: F401 (fixtures)
from tests.front.kept_stage import KeptStage
from tests.front.sandbox.visitor import sandbox_database, visitor  # noqa: F401 (fixtures)
from tests.front.site import serving
from tests.kept_page import lent


@pytest.fixture(scope="session")
def server():
    """The server behind `site`."""
    with serving() as running:
        yield running


@pytest.fixture
def site(server):
    """The address (no last slash) of a server of the repository's files, without the answers that other tests made up."""
    server.forget()
    return server


@pytest.fixture(scope="session")
def kept(browser, server):
    """The page that all tests share, one after the other."""
    keeper = KeptStage(browser, f"{server}/tests/front/charts/blank.html")
    yield keeper
    keeper.close()


@pytest.fixture
def page(request, kept):
    """A page; the test fails where its console had an error or a warning, such as a breach of the Content-Security-Policy."""
    for page in lent(kept, request.session):
        page.context.set_default_timeout(PATIENCE_MS)
        yield page
