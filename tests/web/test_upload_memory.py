"""What the web server needs while people upload as much as they may."""

import json
from concurrent.futures import ThreadPoolExecutor, wait

import pytest

from simulator.runs.access import BUDGETS
from tests.bench import sockets
from tests.stack import Visitor, forget_peak, peak_mb

pytestmark = [pytest.mark.stack, pytest.mark.proof]

UPLOADS = 10
MOST_MB = 400
NOISE = 60_000
"""Letters in a line: the server gets the largest file there may be, and the reader has few requests in it."""

HEAD = b'--x\r\nContent-Disposition: form-data; name="file"; filename="%d.csv"\r\nContent-Type: text/csv\r\n\r\n'
TAIL = b"\r\n--x--\r\n"


def log(number: int):
    """A multipart body as large as one may be, in pieces."""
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


def test_ten_of_the_largest_uploads_beside_two_hundred_sockets_need_less_than_400_mb(stack):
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
