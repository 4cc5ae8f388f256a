"""API tokens for scripts: created and revoked on a page, shown once, stored as a digest, and scoped."""

import json
import re
from datetime import timedelta

import pytest
from django.utils import timezone

from simulator.runs.models import Run
from simulator.web.accounts.models import Token
from tests.web.conftest import DOCUMENT

pytestmark = pytest.mark.django_db
SHOWN = re.compile(r"distviz_\w{64}")


@pytest.fixture(autouse=True)
def deployed(settings):
    """Deployed mode, where tokens are required."""
    settings.DISTVIZ_OPEN = False


@pytest.fixture
def ada(person, client_of):
    """A member's client; .user is the user."""
    user = person("ada")
    client = client_of(user)
    client.user = user
    return client


def made(client, scope="write", days=90, name="notebook"):
    """Create a token and return it as shown on the page."""
    page = client.post("/accounts/tokens/", {"name": name, "scope": scope, "days": days})
    assert page.status_code == 200 and page["Cache-Control"] == "no-store"
    return SHOWN.search(page.content.decode()).group()


def run(client, token):
    """Start a run with a token and no cookies, and return the response."""
    return client.post(
        "/api/runs/", json.dumps({"document": DOCUMENT}), content_type="application/json", headers={"Authorization": f"Bearer {token}"}
    )


def test_token_creates_and_reads_runs_as_its_user(ada, client_of):
    script, token = client_of(csrf=True), made(ada)
    answer = run(script, token)
    assert answer.status_code == 201 and Run.objects.get().owner == ada.user
    assert script.get(f"/api/runs/{answer.json()['id']}/", headers={"Authorization": f"Bearer {token}"}).json()["mine"]
    assert script.get(f"/api/runs/{answer.json()['id']}/").status_code == 404


def test_read_only_token_cannot_write(ada, client_of):
    token = made(ada, "read")
    refused = run(client_of(csrf=True), token)
    assert refused.status_code == 403 and "is read-only" in refused.json()["error"] and not Run.objects.exists()
    assert client_of().get("/api/runs/", headers={"Authorization": f"Bearer {token}"}).status_code == 200


def test_a_token_is_shown_once_and_stored_nowhere(ada):
    token = made(ada)
    assert token not in ada.get("/accounts/").content.decode()
    assert token not in str(Token.objects.values())


@pytest.mark.parametrize("ended", ["revoked", "expired", "left", "never was", "cut off"])
def test_invalid_token_is_rejected_with_a_message(ada, client_of, ended):
    token = made(ada)
    if ended == "revoked":
        ada.post(f"/accounts/tokens/{Token.objects.get().token_key}/revoke/")
    elif ended == "expired":
        Token.objects.update(expiry=timezone.now() - timedelta(seconds=1))
    elif ended == "left":
        type(ada.user).objects.update(is_active=False)
    else:
        token = "" if ended == "cut off" else f"{token[:-1]}é"
    refused = run(client_of(csrf=True), token)
    assert refused.status_code == 401 and refused.json()["field"] == "Authorization" and "token" in refused.json()["error"]


def test_cannot_revoke_another_users_token(ada, person, client_of):
    made(ada)
    client_of(person("bob")).post(f"/accounts/tokens/{Token.objects.get().token_key}/revoke/")
    assert Token.objects.count() == 1


def test_account_page_requires_sign_in(client_of):
    assert client_of().get("/accounts/")["Location"] == "/accounts/login/?next=/accounts/"
