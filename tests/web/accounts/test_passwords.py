"""Changing a password requires the old one. Resetting it requires a link, sent by e-mail or issued by an administrator."""

import re

import pytest
from django.core import mail

from distviz.mail import server

pytestmark = pytest.mark.django_db
NEW = {"new_password1": "nine lives of a cat", "new_password2": "nine lives of a cat"}


@pytest.fixture
def mailing(settings):
    """A site that can send mail."""
    settings.EMAIL_HOST = "mail.example"


def signs_in(client, name, password) -> bool:
    """Whether sign-in with this password succeeds."""
    return client.post("/accounts/login/", {"username": name, "password": password}).status_code == 302


def test_password_change_needs_old_password(person, client_of):
    client = client_of(person("ada"))
    assert client.post("/accounts/password/", {"old_password": "wrong", **NEW}).status_code == 200
    assert client.post("/accounts/password/", {"old_password": "secret", **NEW})["Location"] == "/accounts/"
    assert client.get("/accounts/").status_code == 200, "whoever changes it stays signed in"
    assert signs_in(client_of(), "ada", NEW["new_password1"]) and not signs_in(client_of(), "ada", "secret")


def test_emailed_reset_link_is_single_use(mailing, person, client_of):
    person("ada", email="Ada@example.org")
    client = client_of()
    assert client.post("/accounts/forgotten/", {"email": "ada@example.org"}).status_code == 302
    (sent,) = mail.outbox
    assert sent.to == ["Ada@example.org"]
    link = re.search(r"http://testserver(/accounts/reset/\S+)", sent.body).group(1)
    page = client.get(link, follow=True)
    assert "ada" in page.content.decode()
    assert client.post(page.request["PATH_INFO"], NEW)["Location"] == "/"
    assert signs_in(client_of(), "ada", NEW["new_password1"])
    assert "has already been used" in client_of().get(link, follow=True).content.decode()


def test_reset_prevents_user_enumeration(mailing, person, client_of):
    person("ada", email="ada@example.org")
    pages = [client_of().post("/accounts/forgotten/", {"email": f"{name}@example.org"}, follow=True) for name in ("ada", "bob")]
    said = [[str(message) for message in page.context["messages"]] for page in pages]
    assert said[0] == said[1] and len(mail.outbox) == 1


def test_reset_emails_are_throttled(mailing, settings, person, client_of):
    settings.DISTVIZ_THROTTLES = {"mail-visitor": (2, 3600)}
    person("ada", email="ada@example.org")
    assert [client_of().post("/accounts/forgotten/", {"email": "ada@example.org"}).status_code for _ in range(3)] == [302, 302, 429]


def test_reset_without_smtp_refers_to_admin(client_of):
    assert "Contact the administrator" in client_of().get("/accounts/forgotten/").content.decode()
    client_of().post("/accounts/forgotten/", {"email": "ada@example.org"})
    assert not mail.outbox


def test_email_url_is_parsed():
    found = server("smtp+tls://me:p%40ss@mail.example")
    assert (found["EMAIL_HOST"], found["EMAIL_PORT"], found["EMAIL_HOST_PASSWORD"]) == ("mail.example", 587, "p@ss")
    assert found["EMAIL_USE_TLS"] and not found["EMAIL_USE_SSL"]
    assert server("")["EMAIL_HOST"] == ""
    with pytest.raises(Exception, match="EMAIL_URL must be"):
        server("mail.example:25")
