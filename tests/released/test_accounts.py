"""Passwords, sessions and API tokens of a release are still valid, and give no more access than they did."""

import pytest
from django.contrib.auth.hashers import identify_hasher
from django.contrib.sessions.backends.db import SessionStore

from tests.released.conftest import copies
from tests.released.server import PASSWORD_HASHERS, browser

pytestmark = pytest.mark.slow

SINCE = "fccde2f"


@copies(since=SINCE)
def test_the_algorithm_of_every_stored_password_is_supported(release, settings):
    settings.PASSWORD_HASHERS = PASSWORD_HASHERS
    stored = release.rows("SELECT password FROM auth_user")
    assert len(stored) == 3 and all(identify_hasher(row["password"]) for row in stored)


@copies(since=SINCE, quick=[], proof=[SINCE])
@pytest.mark.parametrize("name", ["teacher", "student", "admin"])
def test_an_account_signs_in_with_its_password(server, settings, name):
    settings.PASSWORD_HASHERS = PASSWORD_HASHERS
    client, password = browser(), server.release.kept["accounts"][name]["password"]
    assert client.post("/accounts/login/", {"username": name, "password": password}).status_code == 302
    assert client.get("/accounts/").context["user"].get_username() == name
    assert (client.get("/admin/").status_code == 200) == (name == "admin")


@copies(since=SINCE)
def test_signed_in_sessions_stay_valid(server):
    sessions = {
        row["session_key"]: SessionStore().decode(row["session_data"]).get("_auth_user_id")
        for row in server.release.rows("SELECT * FROM django_session")
    }
    signed_in = {key: user for key, user in sessions.items() if user}
    assert signed_in
    for key, user in signed_in.items():
        client = browser()
        client.cookies["sessionid"] = key
        page = client.get("/accounts/")
        assert page.status_code == 200 and str(page.context["user"].pk) == user


@copies(since=SINCE)
def test_a_token_keeps_its_account_and_scope(server):
    kept, document = server.release.kept, {"format": "distviz-scenario/1", "system": "paxos", "duration_s": 1}
    teacher, student = (browser(authorization=f"Bearer {kept['accounts'][name]['token']}") for name in ("teacher", "student"))
    run = kept["runs_of_student"].get("shared-trace") or kept["runs_of_student"]["my_strategy"]  # one that the teacher was not given
    results, private = f"/api/assignments/{kept['assignment']}/results.csv", f"/api/runs/{run['id']}/"
    assert [client.get(results).status_code for client in (teacher, student)] == [200, 403]
    assert [client.get(private).status_code for client in (teacher, student, browser())] == [404, 200, 404]
    written = [client.post("/api/scenarios/", {"document": document}, "application/json") for client in (teacher, student)]
    assert [response.status_code for response in written] == [403, 201]


@copies(since=SINCE)
def test_runs_keep_their_visibility(server):
    stranger, runs = browser(), server.release.finished_runs(server.release.author)
    examples = {run["visibility"]: id for id, run in runs.items()}
    assert {"public", "private"} <= examples.keys()
    assert {kind: stranger.get(f"/api/runs/{id}/").status_code for kind, id in examples.items()} == {
        kind: 404 if kind == "private" else 200 for kind in examples
    }
