"""Several files or an archive as one proxy configuration, over REST."""

import io
import zipfile

import pytest

from tests.importers.proxies.nginx_folder import MAIN, SITES
from tests.web.proxy_uploads import CONFIG, LOG_PREVIEW, created, file

pytestmark = [pytest.mark.slow, pytest.mark.django_db]

FILES = {"nginx.conf": MAIN, "conf.d/empty.conf": "", **SITES}


def zip_files():
    archive = io.BytesIO()
    with zipfile.ZipFile(archive, "w") as zipped:
        for name, text in FILES.items():
            zipped.writestr(f"nginx/{name}", text)
    return file(archive.getvalue(), "nginx.zip")


def test_includes_resolve_among_the_uploaded_files(visitor):
    for uploaded in (zip_files(), [file(text, name) for name, text in FILES.items()]):
        config = created(visitor.post(CONFIG, {"file": uploaded}))["document"]["config"]
        assert (sum(group["count"] for group in config["servers"]), config["retries"]["try_timeout_ms"]) == (2, 7000)


def test_an_archive_is_recognised(visitor):
    assert visitor.post(LOG_PREVIEW, {"file": zip_files()}).json()["send_to"] == CONFIG


@pytest.mark.parametrize("body", [{}, {"file": "text"}])
def test_a_file_is_required(visitor, body):
    response = visitor.post(CONFIG, body)
    assert (response.status_code, response.json()["field"]) == (400, "file")
