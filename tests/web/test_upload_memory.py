"""Memory use of the web server during maximum-size uploads."""

import json
from concurrent.futures import ThreadPoolExecutor, wait

import pytest

from simulator.runs.access import BUDGETS
from tests.bench import sockets
from tests.stack import Visitor, forget_peak, peak_mb, resident_mb

pytestmark = pytest.mark.stack

MB = 2**20
UPLOADS = 10
MOST_MB = 400
NOISE = 60_000
"""Padding characters per line, so that the file has the maximum size but few requests for the importer to parse."""

HEAD = b'--x\r\nContent-Disposition: form-data; name="file"; filename="%d.csv"\r\nContent-Type: text/csv\r\n\r\n'
TAIL = b"\r\n--x--\r\n"


def log(number: int, size: int):
    """A multipart body of nearly `size` bytes, in chunks."""
    left = size - 1000
    yield HEAD % number
    yield b"time,text\n"
    second = 0
    while left > NOISE + 100:
        line = b"%09d,%s\n" % (second * (number + 1), b"x" * NOISE)
        yield line
        left -= len(line)
        second += 1
    yield TAIL


def upload(visitor: Visitor, number: int, size: int) -> dict:
    headers = {"Content-Length": str(sum(map(len, log(number, size))))}
    return json.loads(visitor.send("/api/recordings/", log(number, size), "multipart/form-data; boundary=x", **headers))


@pytest.mark.proof
def test_the_web_server_does_not_hold_an_upload_in_memory(stack):
    administrator, web = Visitor(stack).become_administrator(), stack.pids()["web"]
    upload(administrator, 0, 3 * MB)  # loads the code
    before = resident_mb(web)
    forget_peak(web)
    assert upload(administrator, 0, 40 * MB)["rows"] > 600
    assert peak_mb(web) - before < 20


@pytest.mark.soak
def test_ten_max_size_uploads_with_200_websockets_use_under_400_mb(stack):
    administrator = Visitor(stack).become_administrator()
    run = administrator.post("/api/runs/", {"document": sockets.DOCUMENT})
    administrator.send(f"/api/runs/{run['id']}/", b'{"visibility": "public"}', "application/json", method="PATCH")
    web = stack.pids()["web"]
    forget_peak(web)
    clients = sockets._clients(stack.port, run["id"], sockets.SOCKETS, 0)
    with ThreadPoolExecutor(UPLOADS) as pool:
        uploads = [pool.submit(upload, administrator, number, BUDGETS["staff"].upload_bytes) for number in range(UPLOADS)]
        while wait(uploads, timeout=1).not_done:
            administrator.get("/accounts/login/")
    assert len({done.result()["key"] for done in uploads}) == UPLOADS
    assert peak_mb(web) < MOST_MB
    clients.communicate(timeout=60)
