"""Traces and compose files are uploaded in the same place as logs, and become scenarios owned by the uploader."""

import gzip
import io

import pytest

from simulator.importers.detection import kind_of_file
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Recording, Scenario
from tests.importers.compose.diagrams import SHOP
from tests.importers.traces.written import FORMATS, Piece, numbered, otlp
from tests.web.architecture_uploads import ARCHITECTURE, upload

pytestmark = [pytest.mark.slow, pytest.mark.django_db]

PIECES = numbered(
    Piece(
        "shop",
        "GET /orders",
        0,
        900,
        "server",
        children=[Piece("shop", "ask stock", 100, 500, "client", children=[Piece("stock", "ask", 200, 400, "server")])],
    )
)


@pytest.mark.proof_rows('{"data": [{"traceID"-orders.json')
@pytest.mark.parametrize(
    ("content", "name"),
    [
        *[(write(PIECES), "orders.json") for write in FORMATS],
        (gzip.compress(otlp(PIECES).encode(), mtime=0), "orders.jsonl.gz"),
        (SHOP, "docker-compose.yml"),
        (SHOP, "copied.txt"),
    ],
    ids=lambda value: str(value[:20]),
)
def test_architecture_upload_creates_private_scenario(visitor, content, name):
    assert upload(visitor, content, name, "/api/recordings/preview/").json()["send_to"] == ARCHITECTURE
    refused = upload(visitor, content, name, "/api/recordings/")
    assert refused.status_code == 415 and ARCHITECTURE in refused.json()["error"]
    made = upload(visitor, content, name)
    assert made.status_code == 201, made.content
    assert made.json()["system"] == "architecture" and made.json()["mine"]
    assert made.json()["title"].startswith(name.partition(".")[0] + " (from ")
    assert visitor.get(made.json()["url"]).status_code == 200
    assert Scenario.objects.get(key=made.json()["key"]).visibility == "private" and not Recording.objects.exists()


@pytest.mark.proof
def test_a_file_is_read_in_a_job_process(visitor):
    with web_jobs.serving(web_jobs.Client("somebody")):
        assert upload(visitor, otlp(PIECES), "orders.json").status_code == 201
        refused = upload(visitor, otlp(PIECES)[:300], "orders.json")
    web_jobs.places.close()
    assert refused.status_code == 400 and "truncated" in refused.json()["error"]


def test_import_warnings_are_in_both_languages(visitor):
    made = upload(visitor, "include: [more.yml]\nservices: {web: {image: web}}", "compose.yaml").json()
    text = made["document"]["text"]
    assert "The file includes other files that were not imported: more.yml." in text["en"]
    assert "more.yml" in text["zh-hans"] and "The file" not in text["zh-hans"]


@pytest.mark.parametrize(
    ("content", "name", "said"),
    [
        (b"", "traces.json", "empty"),
        ("time,work\n0,1\n", "log.csv", "not JSON"),
        ("[]", "traces.json", "contains no spans"),
        (otlp(PIECES)[:300], "traces.json", "truncated"),
        ("services:\n\tweb: 1\n", "compose.yml", "Line 2 is indented with a tab"),
        ("services: {db: {image: postgres}}", "compose.yml", "no service that can handle requests"),
        ("apiVersion: v1\nkind: Pod\n", "pod.yaml", "Kubernetes"),
    ],
)
def test_invalid_file_gets_one_line_error(visitor, content, name, said):
    answer = upload(visitor, content, name)
    assert answer.status_code == 400 and answer.json()["field"] == "file"
    assert said in answer.json()["error"] and "\n" not in answer.json()["error"]
    assert not Scenario.objects.filter(builtin=False).exists()


def test_visitor_cannot_upload_in_deployed_mode(client, settings):
    settings.DISTVIZ_OPEN = False
    assert upload(client, SHOP, "compose.yml").status_code == 403


@pytest.mark.parametrize(
    "log",
    [
        '{"ts": 1, "traceID": "a", "spanID": "b", "duration": 0.1}',
        '{"traceId": "a", "spanId": "b", "timestamp": 3, "path": "/services:"}',
        "GET /services: 200",
        "time,services\n1,2",
        "",
    ],
)
def test_log_is_not_detected_as_architecture(log):
    file = io.BytesIO(log.encode())
    assert kind_of_file(file, "log.json") is None and file.tell() == 0


def test_explicit_mapping_reads_traces_as_a_log(visitor):
    text = "\n".join(f'{{"traceId": "{at}", "localEndpoint": {{}}, "timestamp": {at}.5}}' for at in range(20))
    assert upload(visitor, text, "log.jsonl", "/api/recordings/preview/").json()["send_to"]
    mapping = '{"format": "jsonl", "time": "timestamp", "time_unit": "s"}'
    assert upload(visitor, text, "log.jsonl", "/api/recordings/preview/", mapping=mapping).json()["rows"] == 20


def test_invocation_log_creates_serverless_scenario(visitor):
    rows = "".join(f"app,{name},{end},1\n" for end, name in enumerate(("resize", "mail", "resize"), 1))
    kept = upload(visitor, f"app,func,end_timestamp,duration\n{rows}", "calls.csv", "/api/recordings/")
    assert kept.status_code == 201, kept.content
    scenario = Scenario.objects.get()
    assert scenario.document["system"] == "architecture"
    assert scenario.document["config"]["parts"][0]["arrivals"]["recording"] == kept.json()["key"]
    for url in (f"/scenarios/{scenario.key}/", f"/compare/new/?scenario={scenario.key}", kept.json()["url"]):
        assert visitor.get(url).status_code == 200, url
    made = visitor.post("/api/runs/", {"scenario": scenario.key}, content_type="application/json")
    assert made.status_code == 201, made.content
