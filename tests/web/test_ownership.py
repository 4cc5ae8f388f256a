"""Ownership of work created without an account: one local user, or each browser. It does not expire in either case."""

import asyncio
from datetime import timedelta
from io import StringIO

import pytest
from django.contrib.sessions.models import Session
from django.core.management import CommandError, call_command
from django.test import Client
from django.utils import timezone

from simulator.runs.access import Who
from simulator.runs.models import Recording, Run, Scenario
from simulator.runs.owners import ownership
from simulator.runs.recordings.storage import traffic_of
from simulator.runs.runs.creation import create_run
from simulator.web import single_user
from tests.web.browser import Browser, opened
from tests.web.conftest import DOCUMENT

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
HOST = "127.0.0.1:8000"
OLD_KEY = "a1" * 16
"""The session key of an earlier release."""


@pytest.fixture(autouse=True)
def single(settings):
    settings.DISTVIZ_SINGLE_USER, settings.ALLOWED_HOSTS = True, ["localhost", "127.0.0.1", "[::1]"]


def browser(cookie: str = "", **headers: str) -> Client:
    client = Client(headers={"host": HOST} | headers)
    if cookie:
        client.cookies["sessionid"] = cookie
    return client


def start(client: Client) -> str:
    return client.post("/api/runs/", {"document": DOCUMENT}, "application/json").json()["id"]


def listed(client: Client) -> set[str]:
    return {run["id"] for run in client.get("/api/runs/").json()["results"]}


def old_run() -> str:
    return str(create_run(DOCUMENT, Who(None, OLD_KEY, True)).pk)


def sign_in(client: Client, user) -> None:
    assert client.post("/accounts/login/", {"username": user.username, "password": "secret"}).status_code == 302


def transfer(*arguments: str) -> str:
    call_command("transfer-work", *arguments, stdout=(printed := StringIO()))
    return printed.getvalue()


def test_every_local_client_is_the_same_owner_without_a_session(settings):
    runs = {start(browser()), old_run()}
    settings.SECRET_KEY = "another key " * 5
    assert listed(browser()) == runs and not Session.objects.exists()
    assert all(browser().patch(f"/api/runs/{id}/", {"kept": True}, "application/json").status_code == 200 for id in runs)


@pytest.mark.proof
def test_an_idempotency_key_is_the_same_in_every_local_client():
    body, key = {"document": DOCUMENT, "axes": [{"path": "arrivals.rate_per_s", "values": [10]}], "seeds": 3}, {"Idempotency-Key": "once"}
    first, second = (browser().post("/api/experiments/", body, "application/json", headers=key).json() for _time in range(2))
    assert first["id"] == second["id"]


def test_a_new_run_keeps_the_statistics_of_a_recording_of_an_earlier_release(recording_of):
    recording_of(Who(None, OLD_KEY, True))
    made = browser().post("/api/runs/", {"scenario": Scenario.objects.get().key}, "application/json").json()
    run = Run.objects.get(pk=made["id"])
    assert traffic_of(run.document, run)["rows"] == 3


@pytest.mark.parametrize(
    ("peer", "headers", "local"),
    [
        ("127.0.0.1", {}, True),
        ("::1", {"host": "[::1]:8000"}, True),
        ("::ffff:127.0.0.1", {"host": "localhost"}, True),
        ("127.0.0.1", {"sec-fetch-site": "cross-site", "sec-fetch-dest": "document"}, True),
        ("127.0.0.1", {"sec-fetch-site": "cross-site", "sec-fetch-dest": "script"}, False),
        ("192.0.2.7", {}, False),
        ("", {}, False),
        ("127.0.0.1", {"host": "rebound.example:8000"}, False),
        ("127.0.0.1", {"host": ""}, False),
        ("127.0.0.1", {"authorization": "Bearer distviz_1"}, False),
        *(("127.0.0.1", {name: "x"}, False) for name in ("Forwarded", "X-Forwarded-For", "X-Forwarded-Host", "Via", "X-Real-IP")),
    ],
)
def test_only_a_direct_request_from_this_machine_is_local(peer, headers, local):
    assert single_user.is_local(peer, {"host": HOST} | headers) == local


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("DISTVIZ_SINGLE_USER", False),
        ("DISTVIZ_OPEN", False),
        ("DISTVIZ_BEHIND_PROXY", True),
        ("ALLOWED_HOSTS", ["127.0.0.1", "*"]),
        ("ALLOWED_HOSTS", ["127.0.0.1", "lab.example"]),
        ("CSRF_TRUSTED_ORIGINS", ["https://*.tunnel.example"]),
    ],
)
def test_remote_access_setting_disables_single_user_mode(settings, name, value):
    run = start(browser())
    setattr(settings, name, value)
    assert browser().get(f"/api/runs/{run}/").status_code == 404


def test_a_change_still_needs_the_csrf_token():
    client = Client(enforce_csrf_checks=True, headers={"host": HOST})
    assert client.post("/api/runs/", {"document": DOCUMENT}, "application/json").status_code == 403


def test_visitors_through_a_proxy_and_the_local_user_do_not_see_each_other():
    old, remote, returning = old_run(), browser(via="proxy"), browser(OLD_KEY, via="proxy")
    own, theirs, later = start(browser()), start(remote), start(returning)
    assert [listed(client) for client in (browser(), remote, returning)] == [{old, own}, {theirs}, {old, later}]
    assert listed(browser("local", via="proxy")) == set()


@pytest.mark.proof
def test_toggling_mode_neither_loses_nor_leaks_work(settings, person):
    owner, guest, administrator = browser(), browser(), browser()
    before = start(owner)
    settings.DISTVIZ_SINGLE_USER = False
    during, theirs = start(owner), start(guest)
    sign_in(administrator, person(is_staff=True, is_superuser=True))
    assert [listed(client) for client in (owner, guest, administrator)] == [{during}, {theirs}, {before}]
    assert b"sign in as the administrator" in owner.get("/runs/").content
    settings.DISTVIZ_SINGLE_USER = True
    assert [listed(client) for client in (owner, browser())] == [{before, during}, {before}]
    settings.DISTVIZ_SINGLE_USER = False
    assert listed(guest) == {theirs}


def test_signing_in_and_out_keeps_local_and_account_work_separate(person):
    client = browser(OLD_KEY)
    local = {old_run(), start(client)}
    sign_in(client, person(is_staff=True, is_superuser=True))
    private = start(client)
    assert listed(client) == local | {private}
    client.post("/accounts/logout/")
    assert listed(client) == local and client.get(f"/api/runs/{private}/").status_code == 404


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize(("headers", "message"), [({}, "run"), ({"via": "proxy"}, "error")])
def test_a_websocket_needs_no_cookie_unless_it_comes_through_a_proxy(headers, message):
    run = start(browser())

    async def watch() -> dict:
        wire = opened(Client(), f"http://{HOST}", host=HOST, **headers)
        wire.scope["client"] = ["127.0.0.1", 50000]
        socket = Browser(wire)
        assert (await wire.connect(5))[0]
        await socket.say(do="watch", run=run, have=-1, v=2)
        heard = await socket.hear()
        await wire.disconnect()
        return heard

    assert asyncio.run(watch())["is"] == message


class TestShared:
    @pytest.fixture(autouse=True)
    def shared(self, single, settings):
        settings.DISTVIZ_SINGLE_USER = False

    def test_the_cookie_lasts_as_long_as_browsers_allow_and_is_renewed(self, monkeypatch):
        client, now = browser(), timezone.now()
        monkeypatch.setattr(timezone, "now", lambda: now)
        assert client.get("/runs/").cookies["sessionid"]["max-age"] == 400 * 24 * 3600
        assert "sessionid" not in client.get("/runs/").cookies
        now += timedelta(days=300)
        assert client.get("/runs/").cookies["sessionid"]["max-age"] == 400 * 24 * 3600
        assert Session.objects.get().expire_date == now + timedelta(days=400)

    @pytest.mark.parametrize("loss", ["expired", "deleted", "new secret key"])
    def test_the_cookie_restores_the_work_and_signing_in_adopts_it(self, settings, person, loss):
        client = browser()
        run = start(client)
        if loss == "expired":
            Session.objects.update(expire_date=timezone.now() - timedelta(days=1))
        elif loss == "deleted":
            Session.objects.all().delete()
        else:
            settings.SECRET_KEY = "another key " * 5
        assert listed(client) == {run} and listed(browser()) == set()
        sign_in(client, user := person())
        assert Run.objects.get().owner == user

    def test_a_sign_in_still_expires_and_an_unknown_cookie_is_not_accepted(self, person):
        client, stranger = browser(), browser(OLD_KEY)
        sign_in(client, person())
        assert client.cookies["sessionid"]["max-age"] == 14 * 24 * 3600
        start(client)
        Session.objects.update(expire_date=timezone.now() - timedelta(days=1))
        assert listed(client) == set()
        assert OLD_KEY not in stranger.get("/runs/").cookies["sessionid"].value

    @pytest.mark.proof
    def test_an_administrator_transfers_orphaned_work(self, person, recording_of):
        client = browser()
        lost, new = old_run(), start(client)
        for key in (OLD_KEY, client.session.session_key):
            recording_of(Who(None, key, True))
        source, target = (next(line.split()[0] for line in transfer().splitlines() if run in line) for run in (lost, new))
        assert OLD_KEY not in transfer()
        transfer(source, "--to-visitor", target)
        assert listed(client) == {lost, new} and Recording.objects.count() == 1
        transfer(target, "--to-visitor", target)
        transfer(target, "--to-account", (user := person()).username)
        assert Recording.objects.get().owner == user and ownership.visitors() == []
        with pytest.raises(CommandError, match="no visitor"):
            transfer(source, "--to-visitor", "local")
