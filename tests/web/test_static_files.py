"""Static files are served before the request reaches Django, with the same response that Django would give."""

import pytest
from asgiref.sync import async_to_sync
from channels.testing import HttpCommunicator
from django.conf import settings
from django.test import override_settings

from simulator.web.static_files import StaticFiles

MAIN = f"{settings.STATIC_URL}distviz/main.js"


async def _page(_scope, _receive, send):
    await send({"type": "http.response.start", "status": 200, "headers": []})
    await send({"type": "http.response.body", "body": b"a page"})


@async_to_sync
async def asked(path: str, method: str = "GET", **headers: str) -> dict:
    named = [(name.replace("_", "-").encode(), value.encode()) for name, value in headers.items()]
    answer = await HttpCommunicator(StaticFiles(_page), method, path, headers=named).get_response(timeout=60)
    return answer | {"headers": {name.decode(): value.decode() for name, value in answer["headers"]}}


@pytest.fixture(autouse=True)
def _open_mode():
    with override_settings(WHITENOISE_USE_FINDERS=True, WHITENOISE_AUTOREFRESH=True):
        yield


def test_static_response_matches_django(client):
    answer, same = asked(MAIN), client.get(MAIN)
    assert answer["status"] == same.status_code == 200 and answer["body"] == b"".join(same.streaming_content)
    kept = {name.lower(): value for name, value in same.headers.items()}
    assert answer["headers"].items() <= kept.items() and answer["headers"]["x-content-type-options"] == "nosniff"


def test_etag_range_and_method_handling():
    tag = asked(MAIN)["headers"]["etag"]
    again = asked(MAIN, if_none_match=tag)
    assert (again["status"], again["body"]) == (304, b"")
    assert asked(MAIN, "HEAD")["body"] == b"" and asked(MAIN, "POST")["status"] == 405
    assert asked(MAIN, range="bytes=0-9")["body"] == asked(MAIN)["body"][:10]


@pytest.mark.parametrize(
    "path",
    [
        "/",
        "/runs/",
        f"{settings.STATIC_URL}distviz/nothing.js",
        f"{settings.STATIC_URL}../settings.py",
        f"{settings.STATIC_URL}distviz/../../../manage.py",
        settings.STATIC_URL,
        f"{settings.STATIC_URL}distviz",
    ],
)
def test_other_paths_reach_the_application(path):
    assert asked(path)["body"] == b"a page"
