"""Uploads: refused by size before they are read, and hostile files are one sentence."""

import gzip
import io
import random
import zlib
from collections import Counter
from dataclasses import replace

import pytest

from simulator.runs import access
from simulator.runs.models import Recording
from simulator.importers import decoding

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


def upload(client, content: bytes, name: str = "log.csv", url: str = "/api/recordings/", **more):
    """The answer to an upload."""
    file = io.BytesIO(content)
    file.name = name
    return client.post(url, {"file": file, **more})


@pytest.fixture
def small_budget(monkeypatch):
    """Visitors may upload 100 kB."""
    monkeypatch.setitem(access.BUDGETS, "visitor", replace(access.BUDGETS["visitor"], upload_bytes=100_000))


@pytest.mark.parametrize("url", ["/api/recordings/", "/api/recordings/preview/"])
def test_more_than_the_budget_is_refused(visitor, small_budget, url):
    answer = upload(visitor, b"x" * 200_000, url=url)
    assert answer.status_code == 413 and answer.json()["field"] == "file"


def noise(size: int) -> bytes:
    """Bytes without sense, the same in every run."""
    return random.Random(size).randbytes(size)


@pytest.mark.parametrize("url", ["/api/recordings/", "/api/recordings/preview/"])
@pytest.mark.parametrize(("content", "name"), [
    (b"", "log.csv"), (noise(5000), "log.csv"), (noise(5000), "log.gz"), (b"\x1f\x8b" + noise(100), "log.csv.gz"),
    (b"\x00" * 5000, "log.csv"), (b"a,b\n", "log.csv"), (b"{}\n{}\n", "log.jsonl"), (gzip.compress(b"", mtime=0)[:-4], "x.gz"),
    (b"PK\x03\x04" + noise(100), "log.zip"), (b"\n" * 10_000, "log.csv"), (b'"' * 10_000, "log.csv"),
])
def test_files_that_hold_no_traffic(visitor, url, content, name):
    answer = upload(visitor, content, name, url)
    assert answer.status_code == 400, answer.content
    assert answer.json()["error"] and "\n" not in answer.json()["error"]
    assert not Recording.objects.exists()


@pytest.mark.proof
def test_a_gzip_bomb_is_refused_before_it_is_unpacked(visitor, small_budget, monkeypatch):
    packer = zlib.compressobj(9, zlib.DEFLATED, 31)
    bomb = b"".join([*(packer.compress((b"0.1" + b" " * 997 + b"\n") * 1000) for _ in range(40)), packer.flush()])
    assert len(bomb) < 100_000
    unpacked, read = Counter(), gzip._GzipReader.read

    def counted(reader, size):
        text = read(reader, size)
        unpacked[reader] += len(text)
        return text

    monkeypatch.setattr(gzip._GzipReader, "read", counted)
    answer = upload(visitor, bomb, "log.csv.gz")
    assert answer.status_code == 413, answer.content
    *detections, reading = unpacked.values()
    assert sum(size > 200_000 for size in detections) <= 3, "proxy configurations, other kinds of file, traces"
    assert all(size <= decoding.CHUNK for size in detections), "detecting a format needs only the start"
    assert 0 < reading < 18_000_000, "of forty million"


@pytest.mark.parametrize("mapping", ["{", "null", "[]", "3", '{"time": 3}', '{"nonsense": 1}', "[" * 9000, '{"a": NaN}', "x" * 20_000])
def test_mappings_that_make_no_sense(visitor, mapping):
    answer = upload(visitor, b"time,work\n0.0,1\n1.5,2\n", mapping=mapping)
    assert answer.status_code in (400, 201), answer.content
    if answer.status_code == 400:
        assert answer.json()["error"]
    else:
        assert mapping == "null"  # as good as none


@pytest.mark.parametrize("body", [{}, {"file": "not a file"}, {"name": "x"}])
def test_forms_without_a_file(visitor, body):
    answer = visitor.post("/api/recordings/", body)
    assert answer.status_code == 400 and answer.json()["field"] == "file"


def test_broken_multipart(visitor):
    for media in ("multipart/form-data", "multipart/form-data; boundary=x", "multipart/form-data; boundary=" + "x" * 500):
        answer = visitor.post("/api/recordings/", b"--x\r\nnonsense", content_type=media)
        assert answer.status_code in (400, 415) and answer.json()["error"], (media, answer.content)


def test_a_field_beside_the_file_may_not_be_large(visitor):
    answer = upload(visitor, b"a,b\n", mapping="x" * 3_000_000)
    assert answer.status_code == 413 and answer.json()["error"]


def test_a_visitor_in_deployed_mode_uploads_nothing(client, settings):
    settings.DISTVIZ_OPEN = False
    assert upload(client, b"a,b\n").status_code == 403
    assert upload(client, b"a,b\n", url="/api/recordings/preview/").status_code == 403
