"""OpenID Connect sign-in: each user gets one account, and never another user's."""

import time

import pytest
from django.contrib.auth.models import User
from django.core import checks
from django.core.exceptions import ImproperlyConfigured

from distviz import openid as environment
from simulator.web.accounts import openid
from tests.web.accounts.provider import Provider

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
ADA = {
    "sub": "1815",
    "email": "ada@example.org",
    "email_verified": True,
    "preferred_username": "ada",
    "given_name": "Ada",
    "family_name": "Lovelace",
}


@pytest.fixture
def provider(settings):
    """A provider, and a site that trusts it."""
    server = Provider()
    settings.OIDC_ISSUER, settings.OIDC_RP_CLIENT_ID, settings.OIDC_RP_CLIENT_SECRET = server.url, "distviz", "hidden"
    settings.AUTHENTICATION_BACKENDS = [*settings.AUTHENTICATION_BACKENDS, "simulator.web.accounts.openid.Organisation"]
    settings.OIDC_ALLOWED_DOMAINS = ["*"]
    openid.discovery.cache_clear()
    yield server
    server.shutdown()
    server.server_close()
    openid.discovery.cache_clear()


def callback(client, provider, **claims):
    """Sign in at the provider and return the site's response to the callback."""
    provider.claims = ADA | claims
    asked = client.get("/accounts/organisation/?next=/runs/")
    assert asked.status_code == 302 and asked["Location"].startswith(f"{provider.url}/authorize?")
    return client.get(provider.authorise(asked["Location"]).removeprefix("http://testserver"))


def come(client, provider, **claims):
    """Sign in at the provider and return the authenticated user, or None."""
    answer = callback(client, provider, **claims)
    user = User.objects.filter(pk=client.session.get("_auth_user_id")).first()
    assert answer["Location"] == ("/runs/" if user else "/accounts/login/")
    return user


def test_first_sign_in_creates_account_and_later_ones_reuse_it(provider, client_of):
    ada = come(client_of(), provider)
    assert (ada.username, ada.email, ada.get_full_name()) == ("ada", "ada@example.org", "Ada Lovelace") and not ada.has_usable_password()
    assert come(client_of(), provider, email="ada.king@example.org", preferred_username="aking") == ada
    assert come(client_of(), provider, sub="1816", email="other@example.org").username == "ada-2"


def test_imported_account_is_linked_by_email(provider, person, client_of):
    ada = person("s1815", email="Ada@Example.org")
    assert come(client_of(), provider) == ada


@pytest.mark.parametrize(
    ("about", "claims"), [({"is_staff": True}, {}), ({}, {"email_verified": False}), ({}, {"email_verified": "false"})]
)
def test_account_is_not_linked_if_staff_or_email_unverified(provider, person, client_of, about, claims):
    ada = person("s1815", email="ada@example.org", **about)
    assert come(client_of(), provider, **claims) not in (None, ada)


@pytest.mark.parametrize(
    "lies", [{"aud": "another site"}, {"iss": "https://elsewhere.example"}, {"nonce": "old"}, {"exp": 1}, {"sub": "7"}]
)
def test_id_token_with_invalid_claims_is_rejected(provider, client_of, lies):
    provider.lies = lies
    assert come(client_of(), provider) is None and not User.objects.exists()


def test_a_locked_account_stays_locked(provider, client_of):
    come(client_of(), provider)
    User.objects.update(is_active=False)
    assert come(client_of(), provider) is None


def test_unreachable_provider_shows_error_message(provider, client_of):
    provider.shutdown()
    provider.server_close()
    page = client_of().get("/accounts/organisation/", follow=True)
    assert "Sign-in through your organisation failed." in page.content.decode()


def test_oidc_is_off_unless_configured(client_of, settings):
    assert client_of().get("/accounts/organisation/").status_code == 404
    assert "organisation" not in client_of().get("/accounts/login/").content.decode()
    settings.OIDC_ISSUER, settings.OIDC_NAME = "https://id.example", "Example University"
    assert "Sign in with Example University" in client_of().get("/accounts/login/").content.decode()


def test_deactivating_an_account_ends_its_session(provider, client_of):
    client = client_of()
    come(client, provider)
    assert client.get("/accounts/").status_code == 200
    User.objects.update(is_active=False)
    assert client.get("/accounts/").status_code == 302
    assert client.post("/accounts/tokens/", {"name": "a", "scope": "read", "days": 0}).status_code == 302


@pytest.mark.parametrize(("ahead_s", "admitted"), [(60, True), (3600, False)])
def test_small_provider_clock_skew_is_tolerated(provider, client_of, ahead_s, admitted):
    provider.lies = dict.fromkeys(("iat", "nbf"), int(time.time()) + ahead_s)
    assert bool(come(client_of(), provider)) == admitted


BASIC, POST = "client_secret_basic", "client_secret_post"


@pytest.mark.parametrize(
    ("supported", "chosen", "used"),
    [
        (None, "", [BASIC]),
        ([POST, BASIC], "", [BASIC]),
        ([POST], "", [POST]),
        ([POST, BASIC], "", [BASIC, POST]),
        (None, "", [BASIC, POST]),
        ([POST, BASIC], POST, [POST]),
    ],
)
def test_client_uses_registered_auth_method(provider, client_of, settings, supported, chosen, used):
    provider.supported, provider.registered, settings.OIDC_CLIENT_AUTH = supported, used[-1], chosen
    provider.secret = settings.OIDC_RP_CLIENT_SECRET = "a:b +%é"
    assert come(client_of(), provider) and provider.used == used


@pytest.mark.parametrize(
    ("token", "trusted", "found"),
    [
        ({"email": "ada@example.org", "xms_edov": True}, "", True),
        ({"email": "ada@example.org", "xms_edov": "1"}, "", True),
        ({"email": "ada@example.org", "xms_edov": False}, "email", False),
        ({"email": "eve@example.org", "xms_edov": True}, "", False),
        ({"upn": "ada@example.org", "preferred_username": "ada@example.org"}, "", False),
        ({"upn": "ada@example.org"}, "upn", True),
        ({}, "email", True),
    ],
)
def test_entra_id_finds_an_imported_account_only_by_a_verified_address(provider, person, client_of, settings, token, trusted, found):
    ada = person("s1815", email="ada@example.org")
    provider.lies, settings.OIDC_TRUSTED_CLAIM = token, trusted
    assert (come(client_of(), provider, email_verified=None) == ada) == found


@pytest.mark.parametrize("deleted", ["s1815", "ada"])
def test_a_duplicate_is_reported_and_repaired_by_deleting_either_account(provider, person, client_of, caplog, deleted):
    person("s1815", email="ada@example.org")
    duplicate = come(client_of(), provider, email_verified=None)
    assert come(client_of(), provider) == duplicate and "'ada' and 's1815' belong to one person" in caplog.text
    User.objects.filter(username=deleted).delete()
    assert come(client_of(), provider) == User.objects.get(email="ada@example.org") == User.objects.get()


@pytest.mark.parametrize(
    ("allowed", "claims", "logged"),
    [
        ([], {}, "not in OIDC_ALLOWED_DOMAINS"),
        (["example.org"], {"email": "ada@notexample.org"}, "not in OIDC_ALLOWED_DOMAINS"),
        (["*.example.org"], {"email": "ada@notexample.org"}, "not in OIDC_ALLOWED_DOMAINS"),
        (["example.org"], {"email_verified": False}, "no verified address"),
    ],
)
def test_disallowed_user_gets_403_page(provider, client_of, settings, caplog, allowed, claims, logged):
    settings.OIDC_ALLOWED_DOMAINS = allowed
    page = callback(client_of(), provider, **claims)
    assert page.status_code == 403 and "administrator" in page.content.decode() and logged in caplog.text and not User.objects.exists()


def test_allowed_domains_get_accounts_and_existing_ones_need_no_domain(provider, person, client_of, settings):
    settings.OIDC_ALLOWED_DOMAINS = ["example.org", "*.example.net"]
    ada = come(client_of(), provider, email="Ada@Example.org")
    assert ada and come(client_of(), provider, sub="2", email="bob@cs.example.net")
    settings.OIDC_ALLOWED_DOMAINS = []
    invited = person("carol", email="carol@example.com")
    assert come(client_of(), provider) == ada and come(client_of(), provider, sub="3", email="carol@example.com") == invited


def test_deactivated_user_gets_no_second_account(provider, person, client_of):
    person("s1815", email="ada@example.org", is_active=False)
    assert callback(client_of(), provider).status_code == 403 and User.objects.count() == 1


def test_no_domain_is_allowed_by_default_and_system_check_warns(settings, monkeypatch):
    settings.OIDC_ISSUER = "https://id.example"
    assert "accounts.W001" in [message.id for message in checks.run_checks()]
    monkeypatch.setenv("OIDC_ALLOWED_DOMAINS", "Example.org, @example.net")
    assert environment.settings()["OIDC_ALLOWED_DOMAINS"] == ["example.org", "example.net"]
    monkeypatch.setenv("OIDC_TRUSTED_CLAIM", "name")
    with pytest.raises(ImproperlyConfigured, match="OIDC_TRUSTED_CLAIM"):
        environment.settings()


@pytest.mark.parametrize("query", ["error=access_denied", "error=access_denied&state=unknown"])
def test_callback_error_does_not_end_session(provider, person, client_of, query):
    client = client_of(person("ada"))
    client.get(f"/accounts/organisation/callback/?{query}")
    assert client.get("/accounts/").status_code == 200
