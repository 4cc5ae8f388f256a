"""The web server during a PostgreSQL outage and after the restart."""

from urllib.error import HTTPError

import pytest

from tests.stack import Stack, Visitor
from tests.web.test_live import DOCUMENT, finished

pytestmark = [pytest.mark.proof, pytest.mark.stack]
PATHS = ("/", "/runs/", "/nowhere/", "/api/runs/")


@pytest.fixture(scope="module")
def own(tmp_path_factory, postgres):
    """A distviz stack that uses the PostgreSQL database."""
    stack = Stack(tmp_path_factory.mktemp("postgres"), DATABASE_URL=postgres.url).start()
    yield stack
    stack.stop()


def status(visitor: Visitor, path: str) -> int:
    """The HTTP status of a GET request for `path`."""
    try:
        visitor.get(path)
    except HTTPError as error:
        error.close()
        return error.code
    return 200


def test_pages_return_503_during_database_outage_and_recover(own, postgres):
    person = Visitor(own).become_administrator()
    run = finished(person, person.post("/api/runs/", {"document": DOCUMENT}))
    export = f"/api/runs/{run['id']}/series.csv"
    whole = person.get(export)
    assert {status(person, "/nowhere/") for _ in range(10)} == {404}
    postgres.stop()
    assert {path: status(person, path) for path in PATHS} == dict.fromkeys(PATHS, 503)
    postgres.start()
    assert {status(person, "/nowhere/") for _ in range(20)} == {404}
    assert {person.get(export) for _ in range(20)} == {whole}
    assert status(person, "/") == 200
