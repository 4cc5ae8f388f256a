"""A deactivated or deleted account loses its sockets, also those that are already open."""

import pytest
from channels.db import database_sync_to_async
from django.contrib.auth.models import User

from simulator.runs.models import Run, State
from simulator.web.socket import active_accounts, consumer
from tests.web.browser import story
from tests.web.conftest import who_of

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
CLOSED = {"type": "websocket.close", "code": consumer.SIGNED_OUT}
BACKEND = "simulator.web.accounts.openid.Organisation"


def deactivate():
    User.objects.update(is_active=False)


@pytest.mark.parametrize("remove", [deactivate, lambda: User.objects.all().delete()], ids=["deactivated", "deleted"])
def test_an_idle_socket_is_closed(person, client_of, monkeypatch, remove):
    monkeypatch.setattr(active_accounts, "INTERVAL_S", 0.02)

    async def tell(browser):
        assert await browser.quiet()
        await database_sync_to_async(remove)()
        assert await browser.hear() == CLOSED

    story(client_of(person("ada")), tell)


def test_open_socket_cannot_act_and_new_socket_is_anonymous(person, client_of, run_of, settings, monkeypatch):
    monkeypatch.setattr(active_accounts, "INTERVAL_S", 10**6)
    settings.AUTHENTICATION_BACKENDS = [*settings.AUTHENTICATION_BACKENDS, BACKEND]
    ada, client = person("ada"), client_of()
    client.force_login(ada, BACKEND)
    run = run_of(who_of(client, ada), 0, State.RUNNING)

    async def before(browser):
        await browser.say(do="watch", run=run.pk)
        await browser.hear_of("run")
        await database_sync_to_async(deactivate)()
        await browser.say(do="cancel", run=run.pk)
        assert await browser.hear() == CLOSED

    async def after(browser):
        await browser.say(do="watch", run=run.pk)
        assert (await browser.hear())["is"] == "error"

    story(client, before)
    story(client, after)
    assert Run.objects.get().state == State.RUNNING and client.get(f"/api/runs/{run.pk}/").status_code == 404
