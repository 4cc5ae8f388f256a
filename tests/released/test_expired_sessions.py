"""Work that a release stored under a session is reachable after that session has expired or was deleted."""

from collections import defaultdict
from uuid import UUID

import pytest
from django.contrib.sessions.models import Session
from django.test import Client
from django.utils import timezone

from tests.released.asking import PAGES
from tests.released.conftest import copies
from tests.released.release import LOCAL, TABLES

pytestmark = [pytest.mark.slow, pytest.mark.parametrize("loss", ["expired", "deleted"])]


@pytest.fixture
def work(server, settings, loss) -> dict[str, list[tuple[str, str]]]:
    """{session key: (collection, id or key) of its objects}, after invalidating all sessions."""
    settings.ALLOWED_HOSTS, settings.SECRET_KEY = ["127.0.0.1"], "not the key of the release " * 2
    if loss == "expired":
        Session.objects.update(expire_date=timezone.now())
    else:
        Session.objects.all().delete()
    tables = {row["name"] for row in server.release.rows("SELECT name FROM sqlite_master")}
    found = defaultdict(list)
    for collection, table in TABLES.items():
        for row in server.release.rows(f"SELECT * FROM {table} WHERE session_key != ''") if table in tables else ():
            found[row["session_key"]].append((collection, row.get("key") or str(UUID(row["id"]))))
    assert {"runs", "hunts", "experiments"} <= {collection for collection, _key in found[server.release.owner_key(server.release.author)]}
    return found


def assert_owns(client: Client, work: list[tuple[str, str]]) -> None:
    for collection, key in work:
        assert client.get(f"/api/{collection}/{key}/").json().get("mine"), (collection, key)
    for collection, key in dict(reversed(work)).items():
        assert client.get(PAGES[collection].format(key)).status_code == 200, (collection, key)


@pytest.mark.soak_except("dea996b-expired", "6212eb7e-deleted")
@copies(quick=[], proof=["dea996b", "6212eb7e"])
def test_single_user_owns_data_without_cookie(server, settings, work):
    settings.DISTVIZ_SINGLE_USER = True
    client = Client(headers={"host": "127.0.0.1"})
    assert_owns(client, [item for key, owned in work.items() if not key.startswith("browser-") for item in owned])
    for collection, key in (item for key, owned in work.items() if key.startswith("browser-") for item in owned):
        assert not client.get(f"/api/{collection}/{key}/").json().get("mine"), "the work of other browsers stays theirs"
    for row in server.release.rows("SELECT id FROM runs_run WHERE owner_id IS NOT NULL AND visibility = 'private'"):
        assert row["id"] not in client.get("/api/runs/?limit=200").content.decode().replace("-", "")


@pytest.mark.quick_rows("6212eb7e-deleted")
@copies(quick=["6212eb7e"], proof=["dea996b"])
def test_shared_installation_requires_original_cookie(server, settings, work):
    settings.DISTVIZ_SINGLE_USER = False
    work.pop(LOCAL, None)  # it has no cookie
    for session_key, owned in work.items():
        client = Client(headers={"host": "127.0.0.1"})
        client.cookies["sessionid"] = session_key
        assert_owns(client, owned)
        assert client.get("/api/runs/").json()["count"] == sum(collection == "runs" for collection, _key in owned)
    assert Client(headers={"host": "127.0.0.1"}).get("/api/runs/").json()["count"] == 0
