"""A deployment behind NGINX, at https://lab.example in Chromium: sign-in by e-mail and OpenID Connect, sharing, embeds and API tokens."""

import re
import shutil
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from tests.browser.deployed_site import MailServer, start_nginx
from tests.conftest import PATIENCE_MS
from tests.deployment import HOST, PASSWORD, SITE, deploy
from tests.front.hands import choose_from
from tests.lessons.exported import served
from tests.stack import WAIT_S
from tests.suite.browser import ARGUMENTS
from tests.tools import chromium
from tests.web.accounts.provider import Provider

NGINX = shutil.which("nginx") or shutil.which("nginx", path="/usr/sbin")
SENDER = f"distviz@{HOST}"
FETCH = """async ([method, path, token]) => {
  const headers = { Authorization: `Bearer ${token}`, "Content-Type": "application/json" };
  const body = method === "POST" ? JSON.stringify({ scenario: "raft-first-election" }) : undefined;
  return (await fetch(path, { method, headers, body, credentials: "omit" })).status;
}"""

pytestmark = [pytest.mark.proof, pytest.mark.stack, pytest.mark.skipif(not NGINX, reason="needs NGINX")]


@pytest.fixture(scope="module")
def provider() -> Iterator[Provider]:
    with Provider() as server:
        yield server
        server.shutdown()


@pytest.fixture(scope="module")
def mail() -> Iterator[MailServer]:
    with MailServer() as server:
        yield server
        server.shutdown()


@pytest.fixture(scope="module")
def open_page(browser, launch_browser, tmp_path_factory, provider: Provider, mail: MailServer) -> Iterator[Callable[[], Page]]:
    """open_page() -> the page of a new visitor. `browser` skips the tests if there is no Chromium."""
    openid = {"OIDC_ISSUER": provider.url, "OIDC_CLIENT_ID": "distviz", "OIDC_CLIENT_SECRET": provider.secret}
    settings = openid | {"OIDC_ALLOWED_DOMAINS": "example.org", "EMAIL_URL": mail.url, "EMAIL_FROM": SENDER, "no_proxy": "127.0.0.1"}
    with ExitStack() as running:
        stack = deploy(tmp_path_factory.mktemp("deployed"), **settings)
        running.callback(stack.stop)
        port = running.enter_context(start_nginx(NGINX, tmp_path_factory.mktemp("nginx"), stack))
        rules = f"--host-resolver-rules=MAP {HOST} 127.0.0.1:{port}, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"
        arguments = [*ARGUMENTS, "--no-proxy-server", "--ignore-certificate-errors", rules]
        mapped = running.enter_context(launch_browser(executable_path=chromium.find(), args=arguments))

        def open_new() -> Page:
            page = mapped.new_page(base_url=SITE, viewport={"width": 1440, "height": 900}, reduced_motion="reduce")
            page.set_default_timeout(PATIENCE_MS)
            return page

        yield open_new


@pytest.fixture
def publish(tmp_path: Path) -> Iterator[Callable[[str], str]]:
    """publish(markup) -> the address of a page on another site that has it."""
    with served(tmp_path) as url:

        def write(markup: str) -> str:
            (tmp_path / "page.html").write_text(f"<!doctype html>{markup}", encoding="utf-8")
            return f"{url}page.html"

        yield write


def sign_in_with_openid(page: Page, provider: Provider, address: str, then: str = "/accounts/") -> Page:
    provider.claims = {"sub": address, "email": address, "email_verified": True}
    page.goto(f"/accounts/login/?next={then}")
    page.get_by_role("link", name="Sign in with your organisation").click()
    with page.expect_navigation():
        page.get_by_role("link", name="Continue").click()
    return page


def test_openid_connect_admits_an_allowed_domain_and_returns_to_the_page(open_page, provider: Provider) -> None:
    member = sign_in_with_openid(open_page(), provider, "ada@example.org")
    assert provider.asked["redirect_uri"] == f"{SITE}/accounts/organisation/callback/"
    assert member.url == f"{SITE}/accounts/"
    stranger = sign_in_with_openid(open_page(), provider, "eve@elsewhere.example")
    stranger.goto("/accounts/")
    assert stranger.url.startswith(f"{SITE}/accounts/login/")


def test_the_link_in_an_e_mail_signs_in_once(open_page, publish, provider: Provider, mail: MailServer) -> None:
    sign_in_with_openid(open_page(), provider, "bob@example.org")
    page = open_page()
    page.goto("/accounts/login/")
    page.get_by_role("link", name="Forgotten password").click()
    page.locator("#id_email").fill("Bob@example.org")
    page.get_by_role("button", name="Send me a link").click()
    message = mail.inbox.get(timeout=WAIT_S)
    assert (message["From"], message["To"]) == (SENDER, "bob@example.org")
    [link] = re.findall(rf"{SITE}/\S+", message.get_content())
    page.goto(publish(f'<a href="{link}">Open</a>'))  # as from a webmail client: the browser withholds strict cookies
    page.get_by_role("link").click()
    for field in ("#id_new_password1", "#id_new_password2"):
        page.locator(field).fill(PASSWORD)
    page.get_by_role("button", name="Set password and sign in").click()
    page.wait_for_url(f"{SITE}/")
    assert page.goto("/accounts/").url == f"{SITE}/accounts/"

    other = open_page()
    other.goto(link)
    expect(other.locator("#id_new_password1")).to_have_count(0)
    other.goto("/accounts/login/?next=/accounts/")
    other.get_by_label("Username").fill("bob@example.org")
    other.get_by_label("Password", exact=True).fill(PASSWORD)
    other.keyboard.press("Enter")
    other.wait_for_url(f"{SITE}/accounts/")


def test_the_link_and_the_embed_code_work_elsewhere_while_the_run_is_shared(open_page, publish, provider: Provider) -> None:
    owner = sign_in_with_openid(open_page(), provider, "cy@example.org", then="/scenarios/raft-first-election/")
    owner.context.grant_permissions(["clipboard-read", "clipboard-write"])
    owner.locator("#form").get_by_role("button", name="Run", exact=True).click()
    expect(owner.locator("caption").filter(has_text="Nodes at").first).to_be_attached()
    choose_from(owner, "Share", "Share a link to this moment")
    expect(owner.get_by_role("button", name="Make it private again")).to_be_visible()
    link = owner.evaluate("navigator.clipboard.readText()")
    choose_from(owner, "Share", "Embed or save as a file")
    code = owner.get_by_label("Embed code").input_value()
    assert link.startswith(f"{SITE}/runs/") and code.startswith(f'<iframe src="{SITE}/embed/runs/')

    reader, blog = open_page(), publish(code)
    reader.goto(blog)
    expect(reader.frame_locator("iframe").locator("caption").filter(has_text="Nodes at").first).to_be_attached()
    assert reader.context.cookies() == []
    reader.goto(link)
    expect(reader.locator("caption").filter(has_text="Nodes at").first).to_be_attached()

    with owner.expect_response(lambda response: response.request.method == "PATCH"):
        owner.get_by_role("dialog").get_by_role("button", name="Make it private again").click()
    assert reader.reload().status == 404
    with reader.expect_response(re.compile("/embed/")) as embedded:
        reader.goto(blog)
    assert embedded.value.status == 404


def test_a_token_from_the_account_page_works_until_it_is_revoked(open_page, provider: Provider) -> None:
    page = sign_in_with_openid(open_page(), provider, "di@example.org")
    page.get_by_label("Purpose").fill("script")
    page.locator("[name=scope][value=write]").check()
    with page.expect_navigation():
        page.get_by_label("Purpose").press("Enter")
    token = re.search(r"distviz_\w{64}", page.content())[0]
    assert page.evaluate(FETCH, ["POST", "/api/runs/", token]) == 201
    with page.expect_navigation():
        page.get_by_role("button", name="Revoke").click()
    assert page.evaluate(FETCH, ["GET", "/api/runs/", token]) == 401
