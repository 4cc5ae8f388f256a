"""Work that a release stored under a session is reachable after that session has expired or was deleted."""

import pytest
from django.contrib.sessions.models import Session
from django.test import Client
from django.utils import timezone

from tests.released.asking import PAGES
from tests.released.conftest import copies
from tests.released.release import TABLES, VISITOR

pytestmark = [copies(quick=()), pytest.mark.parametrize("loss", ["expired", "deleted"])]


@pytest.fixture
def work(server, settings, loss) -> list[tuple[str, str]]:
    """(collection, id or key) of the visitor's objects, once no session is valid any more."""
    settings.ALLOWED_HOSTS, settings.SECRET_KEY = ["127.0.0.1"], "not the key of the release " * 2
    if loss == "expired":
        Session.objects.update(expire_date=timezone.now())
    else:
        Session.objects.all().delete()
    found = [(collection, key) for collection in TABLES for key in server.release.owned(VISITOR, collection)]
    assert {"runs", "hunts", "experiments", "recordings", "scenarios", "comparisons"} <= {collection for collection, _key in found}
    return found


def assert_owns(client: Client, work: list[tuple[str, str]]) -> None:
    for collection, key in work:
        assert client.get(f"/api/{collection}/{key}/").json().get("mine"), (collection, key)
    for collection, key in dict(reversed(work)).items():
        assert client.get(PAGES[collection].format(key)).status_code == 200, (collection, key)


def test_the_single_user_owns_it_without_a_cookie(server, settings, work):
    settings.DISTVIZ_SINGLE_USER = True
    client = Client(headers={"host": "127.0.0.1"})
    assert_owns(client, work)
    for row in server.release.rows("SELECT id FROM runs_run WHERE owner_id IS NOT NULL AND visibility = 'private'"):
        assert row["id"] not in client.get("/api/runs/?limit=200").content.decode().replace("-", "")


def test_on_a_shared_installation_only_its_cookie_owns_it(server, work):
    client, stranger = (Client(headers={"host": "127.0.0.1"}) for _each in range(2))
    client.cookies["sessionid"] = server.release.kept["session"]
    assert_owns(client, work)
    assert stranger.get("/api/runs/").json()["count"] == 0
