"""The WebSocket accepts the same origins as the CSRF check for forms."""

import pytest
from django.middleware.csrf import CsrfViewMiddleware
from django.test import RequestFactory

from simulator.web.socket.routing import welcome


@pytest.mark.parametrize(
    ("origin", "good"),
    [
        ("http://testserver", True),
        ("http://testserver:81", False),
        ("http://evil.example", False),
        ("null", False),
        ("", False),
        ("https://lab.example", True),
        ("http://lab.example", False),
        ("https://a.lab.example", False),
        ("https://physics.uni.example", True),
        ("https://a.b.uni.example", True),
        ("http://physics.uni.example", False),
        ("https://eviluni.example", False),
        ("https://uni.example.evil.example", False),
    ],
)
def test_websocket_origin_check_matches_csrf_check(settings, origin, good):
    settings.ALLOWED_HOSTS = ["testserver"]
    settings.CSRF_TRUSTED_ORIGINS = ["https://lab.example", "https://*.uni.example"]
    assert welcome({b"host": b"testserver", b"origin": origin.encode()}) is good
    form = RequestFactory().post("/", headers={"origin": origin})
    assert CsrfViewMiddleware(lambda _request: None)._origin_verified(form) is good


@pytest.mark.parametrize(
    ("setting", "forwarded", "scheme", "accepts_http"),
    [
        ("DISTVIZ_BEHIND_PROXY", b"https", "ws", False),
        ("DISTVIZ_BEHIND_PROXY", b"http", "ws", True),
        ("SECURE_SSL_REDIRECT", b"", "ws", False),
        (None, b"", "wss", False),
        (None, b"https", "ws", True),
    ],
)
def test_a_site_with_tls_refuses_a_page_from_http(settings, setting, forwarded, scheme, accepts_http):
    settings.ALLOWED_HOSTS = ["testserver"]
    for name in ("DISTVIZ_BEHIND_PROXY", "SECURE_SSL_REDIRECT"):
        setattr(settings, name, name == setting)
    headers = {b"host": b"testserver", b"x-forwarded-proto": forwarded}
    assert welcome(headers | {b"origin": b"https://testserver"}, scheme)
    assert welcome(headers | {b"origin": b"http://testserver"}, scheme) is accepts_http
