"""`distviz run` end to end: saved work survives the loss of cookies, sessions and the secret key."""

import json
import sys
from urllib.error import HTTPError
from urllib.request import Request, urlopen

import pytest

from tests.stack import WAIT_S, Stack, Visitor, wait_until

pytestmark = pytest.mark.proof

DOCUMENT = {"format": "distviz-scenario/1", "system": "paxos", "duration_s": 1}


def without_cookies(stack: Stack, path: str, **headers: str) -> dict:
    with urlopen(Request(stack.url + path, headers=headers), timeout=WAIT_S) as response:
        return json.load(response)


def test_work_survives_another_client_and_a_new_secret_key(tmp_path):
    stack = Stack(tmp_path, DISTVIZ_WORKERS="1")
    del stack.environment["DISTVIZ_SINGLE_USER"]
    stack.command = [sys.executable, "-m", "distviz", "run", "--data", str(tmp_path)]
    try:
        address = f"/api/runs/{Visitor(stack.start()).post('/api/runs/', {'document': DOCUMENT})['id']}/"
        wait_until(lambda: without_cookies(stack, address)["state"] == "done", every_s=0.2)
        stack.stop()
        (tmp_path / "secret_key").unlink()
        assert Visitor(stack.start()).json("/api/runs/")["count"] == 1 and without_cookies(stack, address)["mine"]
        with pytest.raises(HTTPError, match="404"):
            without_cookies(stack, address, Via="1.1 tunnel")
    finally:
        stack.stop()
