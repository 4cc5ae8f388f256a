"""The whole product on a file system of 14 MB, which runs and other programs fill."""

import json
import os
import shutil
import sqlite3
import subprocess
from contextlib import closing, suppress
from urllib.error import HTTPError

import pytest

from simulator.runs.disk.reserve import MB, disk_of, size_of
from tests.stack import Stack, Visitor, wait_until

pytestmark = [pytest.mark.stack, pytest.mark.soak]

SUDO = ["sudo", "--non-interactive"] if os.environ.get("MOUNT_WITH_SUDO") == "1" else []
SMALL = {"scenario": "raft-first-election"}
ENDLESS = {
    "document": {"format": "distviz-scenario/1", "system": "raft", "title": "Too long for this disk", "duration_s": 600, "config": {}}
}


@pytest.fixture
def small_disk(tmp_path):
    """A mounted tmpfs."""
    try:
        subprocess.run([*SUDO, "mount", "-t", "tmpfs", "-o", "size=14m", "tmpfs", tmp_path], check=True, capture_output=True)
    except (OSError, subprocess.CalledProcessError):
        pytest.skip("a tmpfs cannot be mounted: that needs Linux, and root or MOUNT_WITH_SUDO=1")
    yield tmp_path
    subprocess.run([*SUDO, "umount", "--lazy", tmp_path], check=True)


@pytest.fixture
def own(small_disk):
    """The product with its data on that disk."""
    stack = Stack(small_disk / "var").start()
    yield stack
    stack.stop()


def fill(disk) -> None:
    """Take every free byte, as another program would."""
    with suppress(OSError), open(disk / "filler", "ab", buffering=0) as file:
        while True:
            file.write(bytes(4096))


def failure(request, *arguments) -> tuple[int, dict]:
    with pytest.raises(HTTPError) as caught:
        request(*arguments)
    with caught.value as response:
        return response.code, json.load(response)


def ended(visitor: Visitor, run: dict) -> dict:
    def final() -> dict | None:
        found = visitor.json(f"/api/runs/{run['id']}/")
        return None if found["state"] in ("queued", "running") else found

    return wait_until(final, what="the end of the run", every_s=0.2)


def delete(visitor: Visitor, run: dict) -> None:
    visitor.send(f"/api/runs/{run['id']}/", b"", "application/json", "DELETE")


def health(visitor: Visitor) -> dict | None:
    """None for an error status, which a probe's timeout also causes on a busy machine."""
    try:
        return visitor.json("/healthz")
    except HTTPError as error:
        error.close()
        return None


def assert_stopped(visitor: Visitor, run: dict) -> None:
    found = ended(visitor, run)
    assert (found["state"], "out of disk space" in found["error"]) == ("failed", True), found["error"]
    assert visitor.get(f"/api/runs/{run['id']}/segments/{found['segments'] - 1}/")


def assert_refuses_work_but_serves_pages(visitor: Visitor) -> None:
    status, body = failure(visitor.post, "/api/runs/", SMALL)
    assert (status, "out of disk space" in body["error"]) == (507, True)
    assert wait_until(lambda: health(visitor), every_s=0.5) == {"database": True, "broker": True, "worker": True, "disk": False}
    assert failure(visitor.get, "/healthz?part=disk") == (503, {"disk": False})
    assert Visitor(visitor.stack).get("/runs/")


def test_a_full_disk_is_named_and_deleting_makes_room(own, small_disk):
    visitor = Visitor(own)
    worker, database = own.pids()["worker"], str(own.var / "db.sqlite3")
    (small_disk / "filler").write_bytes(bytes(shutil.disk_usage(small_disk).free - 3 * MB))

    leader, follower = visitor.post("/api/runs/", ENDLESS), visitor.post("/api/runs/", ENDLESS)  # they fill the rest
    assert_stopped(visitor, leader)
    assert_stopped(visitor, follower)
    fill(small_disk)
    assert_refuses_work_but_serves_pages(visitor)
    Visitor(own).become_administrator()
    fill(small_disk)
    for run in (leader, follower):  # the first hands its segments over
        delete(visitor, run)
    small = ended(visitor, visitor.post("/api/runs/", SMALL))
    assert small["state"] == "done"

    assert own.pids()["worker"] == worker
    assert not own.said("Traceback")

    (small_disk / "filler").unlink()  # each filling took half of what was left of the reserve file
    wait_until(lambda: size_of(f"{database}-reserve") == disk_of(database).file_bytes, what="the restored reserve", every_s=0.2)
    own.stop()
    with closing(sqlite3.connect(database)) as last:  # closing deletes the WAL, whose space a stop may or may not keep
        last.execute("PRAGMA wal_checkpoint")
    fill(small_disk)
    own.start()
    delete(visitor, small)
