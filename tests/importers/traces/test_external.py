"""Services that appear only in client spans have no invented capacity, and credentials in names do not reach the scenario."""

import json

import pytest

from simulator.importers.traces import calibrated_scenario, call_graph
from simulator.importers.traces.names import endpoint
from tests.importers.traces.documents import edited, numbers, parts
from tests.importers.traces.uncalibrated import scenario_of_traces
from tests.importers.traces.workloads import requests, root
from tests.importers.traces.written import Piece, jaeger, numbered, otlp, read, zipkin

pytestmark = pytest.mark.slow

PATH = "/services/T0AAA/B0BBB/opensesame"
URL = f"https://hooks.example.com{PATH}"


def tagged(roots, tags):
    """The call graph of `roots`, with `tags` on each client span."""
    export = json.loads(zipkin(numbered(*roots)))
    for span in (span for trace in export for span in trace if span["kind"] == "CLIENT"):
        span["tags"] = tags
    return call_graph(read(json.dumps(export)).spans)


@pytest.mark.parametrize("url", [URL, f"http://10.0.0.7{PATH}", f"https://bot:p@opensesame@hooks.example.com{PATH}"])
@pytest.mark.parametrize("name", ["POST", "HTTP POST", f"post {PATH}", f"POST {URL}", URL, PATH, f"notify hooks.example.com{PATH}"])
def test_the_path_of_an_external_call_is_left_out(name, url):
    awaited, background, alone = (Piece("shop", name, 100, end, "client") for end in (900, 90_000, 900))
    roots = [root(0, [awaited]), Piece("shop", "GET /later", 0, 1000, "server", children=[background]), alone]
    document = json.dumps(scenario_of_traces(tagged(roots, {"http.url": url}), "shop"))
    assert "opensesame" not in document and "T0AAA" not in document


@pytest.mark.parametrize(
    ("name", "tags", "wanted"),
    [
        ("POST", {}, "POST"),
        ("POST", {"url.template": "/services/{team}/{hook}"}, "POST /services/{team}/{hook}"),
        (f"POST {PATH}", {"http.route": "/services/:hook"}, "POST /services/:hook"),
        ("shop.Cart/GetCart", {}, "shop.Cart/GetCart"),
        ("send message", {}, "send message"),
    ],
)
def test_an_external_endpoint_is_named_by_its_method_or_template(name, tags, wanted):
    document = scenario_of_traces(tagged([root(0, [Piece("shop", name, 100, 900, "client")])], {"http.url": URL} | tags), "shop")
    assert [found["name"] for found in parts(document)["hooks"]["endpoints"]] == [wanted]


@pytest.mark.parametrize(("write", "field", "value"), [(jaeger, "tags", "/a/{b}"), (otlp, "attributes", {"stringValue": "/a/{b}"})])
def test_other_formats_state_a_template_too(write, field, value):
    export = json.loads(write(numbered(Piece("shop", "GET", 0, 900, "client"))))
    holder = export["data"][0] if write is jaeger else export["resourceSpans"][0]["scopeSpans"][0]
    holder["spans"][0].setdefault(field, []).append({"key": "url.template", "value": value})
    assert list(call_graph(read(json.dumps(export)).spans).endpoints) == [("shop", "GET /a/{b}")]


@pytest.mark.parametrize(
    ("written", "wanted"),
    [
        ("POST /bot123456789:AAHxyz-abc_defGhiJklMnopqrstuvw/sendMessage", "POST /bot{id}/sendMessage"),
        ("POST /in/S3cretWebhookXyz", "POST /in/{id}"),
        ("GET /reset/x7kq2m", "GET /reset/{id}"),
        ("GET /s/k3j9x0qpl2mz", "GET /s/{id}"),
        ("GET /password-reset/qwhzkrmvbxplnsdtyc", "GET /password-reset/{id}"),
        ("GET /d/qWxZrTkLmNpVbHsJ-aYc_e", "GET /d/{id}"),
        ("GET /a/eyJhbGciOiJub25lIn0.eyJhIjoxfQ.abc/b", "GET /a/{id}/b"),
        ("charge sk_test_abcdefghijkl", "charge {id}"),
        ("GET /a/api_key=opensesame/b", "GET /a/api_key={id}/b"),
        ("connect amqp://bot:opensesame@mq", "connect amqp://{id}@mq"),
        ("SELECT a WHERE b='open ''x'", "SELECT a WHERE b='{id}'"),
        ("GET session:a8Xk2Lq9Zt4B", "GET session:{id}"),
    ],
)
def test_tokens_are_masked(written, wanted):
    assert endpoint(written) == wanted


@pytest.mark.parametrize(
    "name",
    [
        "POST /oauth2/token/refresh",
        "GET /oauth2callback",
        "POST /password/reset-request",
        "GET /api/v1beta1/listObjectsV2",
        "/storage.Buckets/GetS3ObjectVersion",
        "S3.ListObjectsV2",
        "GET /keys/{keyId}",
        "POST /token/validateAccessToken",
        "GET /i18n/messages",
        "OrderController.getOrdersByUserIdAndStatus",
        "GET /订单/列表",
        "user's cart isn't empty",
    ],
)
def test_ordinary_names_are_kept(name):
    assert endpoint(name) == name


def with_payment_api():
    return tagged(
        requests(lambda at, draw: root(at, [Piece("shop", "POST", at + 100, at + 100 + draw(80_000), "client")])),
        {"http.url": "https://api.example.com/v1/charges"},
    )


@pytest.mark.parametrize("cores", [None, 4])
def test_an_external_service_does_not_saturate(cores):
    document = calibrated_scenario(with_payment_api(), "shop", cores=cores, sampling_rate=1)
    assert [parts(document)[name]["guessed"] for name in ("shop", "api")] == [["cores"] * (not cores) + ["speed"], ["cores"]]
    assert "unlimited: api." in document["text"]["en"]
    summary = numbers(edited(document, "clients", arrivals={"law": "poisson", "rate_per_s": 600}), 10)
    measured = document["calibration"]["entries"][0]["measured"]
    assert summary["stable"] and summary["latency_ms"]["p50"] == pytest.approx(measured["p50_ms"], rel=0.05)


def test_an_external_service_takes_cores_that_are_given_by_name():
    document = scenario_of_traces(with_payment_api(), "shop", cores="2, api=8")
    assert parts(document)["api"]["cores"] == 8 and "unlimited" not in document["text"]["en"]
    assert not numbers(edited(document, "clients", arrivals={"law": "poisson", "rate_per_s": 600}))["stable"]


def test_a_keyspace_with_the_name_of_its_service_is_a_database():
    roots = [root(0, [Piece("shop", "select", 100, 900, "client")])]
    document = scenario_of_traces(tagged(roots, {"peer.service": "shop", "cassandra.query": "SELECT 1"}), "shop")
    assert {part["name"]: part["kind"] for part in document["config"]["parts"]}.items() >= {"shop": "service", "shop-db": "store"}.items()
