"""Creates scenarios and experiments from uploaded proxy configurations."""

from html import unescape

from django.core.files.uploadedfile import SimpleUploadedFile

from tests.web.proxy_files import NGINX, access_log
from tests.web.test_experiments import finish, post

CONFIG, PREVIEW = "/api/recordings/proxy-config/", "/api/recordings/proxy-config/preview/"
LOG, LOG_PREVIEW = "/api/recordings/", "/api/recordings/preview/"


def file(content: str | bytes, name: str = "nginx.conf") -> SimpleUploadedFile:
    return SimpleUploadedFile(name, content.encode() if isinstance(content, str) else content)


def created(response) -> dict:
    assert response.status_code == 201, response.content
    return response.json()


def with_log(client, config: str = NGINX, **fields) -> dict:
    return created(client.post(LOG, {"file": file(access_log(), "access.log"), "proxy_config": file(config), **fields}))


def experiment(client, body: dict) -> tuple[dict, str]:
    """A finished experiment and its report."""
    key = created(post(client, "/api/experiments/", body))["id"]
    finish(key)
    report = client.get(f"/api/experiments/{key}/report.html?confirm=true").content.decode()
    return client.get(f"/api/experiments/{key}/").json(), unescape(report)
