"""Caddyfiles, Traefik's files and unsupported kinds over REST."""

import pytest

from tests.importers.proxies.go_samples import CADDY, TRAEFIK_TOML
from tests.web.proxy_uploads import CONFIG, LOG_PREVIEW, created, file, with_log

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


@pytest.mark.parametrize("text", [CADDY, TRAEFIK_TOML], ids=["caddy", "traefik"])
def test_the_upload_page_is_sent_to_a_route_that_reads_the_file(client, text):
    assert client.post(LOG_PREVIEW, {"file": file(text, "upload")}).json()["send_to"] == CONFIG
    created(client.post(CONFIG, {"file": file(text, "upload")}))


@pytest.mark.proof
def test_a_log_is_replayed_with_a_hashing_policy(client):
    with_log(client, ":80 {\nreverse_proxy 10.0.0.1 10.0.0.2 10.0.0.3 10.0.0.4 {\nlb_policy uri_hash\n}\n}")


@pytest.mark.parametrize("route", [LOG_PREVIEW, CONFIG, "/api/recordings/architecture/"])
def test_an_unsupported_kind_is_named(client, route):
    response = client.post(route, {"file": file("entryPoints:\n  web: {}\n", "traefik.yml")})
    assert response.status_code == 415 and "static configuration" in response.content.decode()
