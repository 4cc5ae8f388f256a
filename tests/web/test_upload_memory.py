"""Memory use of the web server during maximum-size uploads."""

import json
from concurrent.futures import ThreadPoolExecutor, wait

import pytest

from simulator.runs.access import BUDGETS
from tests.bench import sockets
from tests.stack import Visitor, forget_peak, peak_mb

pytestmark = [pytest.mark.proof, pytest.mark.stack]

UPLOADS = 10
MOST_MB = 400
NOISE = 60_000
"""Padding characters per line, so that the file has the maximum size but few requests for the importer to parse."""

HEAD = b'--x\r\nContent-Disposition: form-data; name="file"; filename="%d.csv"\r\nContent-Type: text/csv\r\n\r\n'
TAIL = b"\r\n--x--\r\n"


def log(number: int):
    """A multipart body of the maximum allowed size, in chunks."""
    left = BUDGETS["staff"].upload_bytes - 1000
    yield HEAD % number
    yield b"time,text\n"
    second = 0
    while left > NOISE + 100:
        line = b"%09d,%s\n" % (second * (number + 1), b"x" * NOISE)
        yield line
        left -= len(line)
        second += 1
    yield TAIL


def test_ten_max_size_uploads_with_200_websockets_use_under_400_mb(stack):
    administrator = Visitor(stack).become_administrator()
    run = administrator.post("/api/runs/", {"document": sockets.DOCUMENT})
    administrator.send(f"/api/runs/{run['id']}/", b'{"visibility": "public"}', "application/json", method="PATCH")
    web = stack.pids()["web"]
    forget_peak(web)
    clients = sockets._clients(stack.port, run["id"], sockets.SOCKETS, 0)
    size = str(sum(map(len, log(0))))

    def upload(number: int) -> dict:
        headers = {"Content-Length": size}
        return json.loads(administrator.send("/api/recordings/", log(number), "multipart/form-data; boundary=x", **headers))

    with ThreadPoolExecutor(UPLOADS) as pool:
        uploads = [pool.submit(upload, number) for number in range(UPLOADS)]
        while wait(uploads, timeout=1).not_done:
            administrator.get("/accounts/login/")
    assert len({upload.result()["key"] for upload in uploads}) == UPLOADS
    assert peak_mb(web) < MOST_MB
    clients.communicate(timeout=60)
