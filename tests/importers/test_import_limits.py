"""The work of importing a compose file or traces grows no faster than the file, and past a limit the error names that limit."""

import gzip
import json
import sys
import tracemalloc
from contextlib import suppress

import pytest

from simulator.importers.compose.variables import interpolated
from simulator.importers.traces import limits
from simulator.importers.yaml_files.expansion import Budget
from simulator.scenarios.mistake import Mistake
from tests.importers.importing import imported, outcome
from tests.importers.traces.written import EPOCH_US

pytestmark = pytest.mark.slow

ALIASES = "x0: &x0 [a]\n" + "".join(f"x{n}: &x{n} [{', '.join([f'*x{n - 1}'] * 9)}]\n" for n in range(1, 8))
WORDS = "word " * 10_000


def span(id_, parent=0, service="shop", start=0, duration=10, name="get", trace=1, **more):
    return {
        "traceId": f"{trace:x}",
        "id": f"{id_:x}",
        "parentId": f"{parent:x}",
        "name": name,
        "timestamp": EPOCH_US + start,
        "duration": duration,
        "localEndpoint": {"serviceName": service},
    } | more


def word(number):
    """A name that is not mistaken for an id."""
    return "".join("ghijklmnop"[int(digit)] for digit in str(number))


def services(count, body):
    return "services:\n" + "".join(f"  s{at}: {{{body(at)}}}\n" for at in range(count))


def steps_of(function):
    """How many lines of Python `function` executes."""
    count = 0

    def trace(_frame, _event, _argument):
        nonlocal count
        count += 1
        return trace

    before = sys.gettrace()
    sys.settrace(trace)
    try:
        function()
    finally:
        sys.settrace(before)
    return count


def peak_bytes(function):
    tracemalloc.start()
    try:
        function()
        return tracemalloc.get_traced_memory()[1]
    finally:
        tracemalloc.stop()


COMPOSE_REFUSALS = {
    "aliases in include": (ALIASES + "include: [{path: *x7}]\nservices: {a: {image: a}}", "500,000 values"),
    "aliases in extends": (ALIASES + "services: {a: {extends: {service: *x7}}}", "500,000 values"),
    "aliases in a key": (ALIASES + "services: {a: {? *x7 : 1}}", "500,000 values"),
    "long string": (f"x: &t {WORDS}\nservices: {{a: {{command: [{'*t,' * 100}]}}}}", "4,000,000 characters"),
    "inherited string": (services(99, lambda at: "extends: s0" if at else f"command: {WORDS}"), "4,000,000 characters"),
    "recursive merge": ("x: &x {<<: *x}\nservices: {a: {image: a}}", "50 levels"),
    "deep by aliases": ("x0: &x0 a\n" + "".join(f"x{n}: &x{n} [*x{n - 1}]\n" for n in range(1, 60)), "50 levels"),
    "nested variables": (f"services: {{a: {{image: '{'${A:-' * 60}'}}}}", "50 levels"),
    "replicas": ("services: {a: {image: a, scale: 1001}}", "1,000 instances"),
    "replicas of many digits": (f"services: {{a: {{image: a, scale: '{'9' * 5000}'}}}}", "1,000 instances"),
    "services and their clients": (services(99, lambda at: "image: a"), "100 components"),
    "only a broker and a job": (
        "services: {migrate: {image: a, command: migrate, links: [mq]}, mq: {image: kafka}}",
        "no service .*: migrate",
    ),
}


@pytest.mark.parametrize("case", COMPOSE_REFUSALS)
def test_a_compose_file_past_a_limit_is_refused_with_that_limit(case):
    text, message = COMPOSE_REFUSALS[case]
    with pytest.raises(Mistake, match=message):
        imported(text, "compose.yaml")


@pytest.mark.parametrize("key", ["!reset []", "!reset {}", "[b]"])
def test_non_scalar_key_is_rejected_with_line_number(key):
    assert outcome(f"services:\n  a: {{image: a, {key}}}", "compose.yaml") == (
        "Invalid YAML at line 2. A key must be text, not a list or a mapping."
    )


def test_aliases_are_refused_before_they_are_expanded():
    assert steps_of(lambda: outcome(COMPOSE_REFUSALS["aliases in include"][0], "compose.yaml")) < 100_000


def test_variable_values_count_towards_size_limit():
    with pytest.raises(Mistake, match="4,000,000 characters"):
        interpolated("$A" * 100, {"A": WORDS}, str, Budget())


@pytest.mark.parametrize(
    "service",
    [
        f"image: 0x{'f' * 5000}",
        f"image: a, cpus: {'1:' * 500}1.5",
        f"image: a, cpus: {'9' * 400}",
        "image: a, cpus: 1.0e-320",
        "image: !!bool maybe",
        "image: !!int ''",
        "image: !!timestamp soon",
        "image: a, links: {1: b}",
        "image: 2024-13-45",
        r'image: a}, "\0\ud800": {image: grafana',
        f"image: a}}, ? {'b' * 6000} : {{image: grafana",
        r'image: a, extends: {file: "\ud800"}',
    ],
    ids=lambda service: service[:30],
)
def test_odd_scalars_do_not_prevent_an_import(service):
    assert not isinstance(outcome(f"services: {{a: {{{service}}}}}", "compose.yaml"), str)


GROWING = {
    "shared ids": (200, lambda n: [span(1 + at % 2, 2 * (1 - at % 2), f"s{at}") for at in range(n)]),
    "servers with one id": (400, lambda n: [span(1, 0, f"s{at}", kind="SERVER") for at in range(n)]),
    "deep": (200, lambda n: [span(at + 1, at, start=at, duration=2 * (n - at)) for at in range(n)]),
    "wide": (200, lambda n: [span(1, duration=n)] + [span(at + 2, 1, "cart", at, 1) for at in range(n)]),
    "cycle": (200, lambda n: [span(at + 1, (at + 1) % n + 1) for at in range(n)]),
    "many callees": (500, lambda n: [span(1, duration=3 * n)] + [span(at + 2, 1, f"s{at // 50}", 3 * at, 1, word(at)) for at in range(n)]),
    "services that call each other": (
        200,
        lambda n: [span(at + 1, at, f"s{at // 200}{at % 2}", at, 2 * (n - at), word(at)) for at in range(n)],
    ),
}


@pytest.mark.proof
@pytest.mark.soak_except("shared ids", "deep")
@pytest.mark.parametrize("shape", GROWING)
def test_four_times_the_spans_take_at_most_five_times_the_steps(shape):
    count, spans = GROWING[shape]
    small, large = json.dumps(spans(count)), json.dumps(spans(4 * count))
    outcome(small, "t.json")
    assert steps_of(lambda: outcome(large, "t.json")) < 5 * steps_of(lambda: outcome(small, "t.json"))


@pytest.mark.proof
@pytest.mark.parametrize(
    "body",
    [
        pytest.param(lambda at: f"extends: s{at - 1}" if at else "image: a", id="extends"),
        pytest.param(lambda at: f"image: a, links: [{', '.join(f's{n}' for n in range(at))}]", id="links", marks=pytest.mark.soak),
    ],
)
def test_compose_import_cost_is_linear_in_file_size(body):
    small, large = services(24, body), services(96, body)

    def steps(text):
        return steps_of(lambda: outcome(text, "compose.yaml")) / len(text)

    outcome(small, "compose.yaml")
    assert steps(large) < 1.1 * steps(small)


def test_shared_service_name_is_not_copied_per_span():
    spans = [{"traceID": "1", "spanID": f"{at + 1:x}", "operationName": "get", "startTime": 1, "processID": "p"} for at in range(5)]
    document, _remarks = imported(json.dumps({"spans": spans, "processes": {"p": {"serviceName": [[0] * 10_000]}}}), "t.json")
    assert document["config"]["parts"][1]["name"] == "unknown"


@pytest.mark.proof
def test_millions_of_empty_objects_are_refused_before_they_are_parsed():
    packed = gzip.compress(b'{"resourceSpans":[' + b"{}," * 39_000_000 + b"{}]}", 1)

    def refused():
        with pytest.raises(Mistake, match="8,000,000 JSON objects"):
            imported(packed, "t.json.gz")

    assert peak_bytes(refused) < 60e6


@pytest.mark.parametrize(
    ("limit", "text", "message"),
    [
        ("MAX_CONTAINERS", "[" + "[]," * 20 + "0]", "10 JSON objects"),
        ("MAX_VALUES", "[" + "0," * 20 + "0]", "10 JSON values"),
        ("MAX_DOCUMENTS", "0 " * 20, "10 JSON documents"),
        (
            "MAX_SAMPLES",
            json.dumps([record for at in range(1, 5) for record in (span(1, trace=at), span(2, 1, f"s{at}", trace=at))]),
            "exceeds 10",
        ),
    ],
    ids=lambda value: value[:14],
)
def test_the_structure_of_an_export_is_limited(monkeypatch, limit, text, message):
    monkeypatch.setattr(limits, limit, 10)
    with pytest.raises(Mistake, match=message) as refusal:
        imported(text, "t.json")
    assert refusal.value.status == 413


TRACE_REFUSALS = {
    "long step": (lambda: [span(1, duration=4 * 10**9)], "takes more than an hour on average"),
    "rate": (lambda: [span(1, trace=at, start=at % 2) for at in range(1, 30)], "10,000,000 requests per second"),
    "instances": (lambda: [span(1, trace=at, start=at, duration=10**9) for at in range(1, 30)], "1,000 instances"),
    "queues": (
        lambda: (
            [span(1), span(2, 1, kind="PRODUCER", tags={"messaging.system": "kafka"})]
            + [span(at + 3, 2, f"s{at % 2}", name=word(at), kind="CONSUMER") for at in range(120)]
        ),
        "100 components",
    ),
    "spans without a time": (lambda: {"scopeSpans": [{"spans": [{"name": "a"}] * 100_001}]}, "100,000 spans"),
    "parallel calls": (
        lambda: (
            [span(1, duration=10**6)] + [span(at + 2, 1, f"s{at // 64 % 2}", at // 64 * 20, name=word(at // 64)) for at in range(64 * 160)]
        ),
        "10,000 calls",
    ),
    "links": (
        lambda: (
            [span(at + 1, 0, f"a{at}", trace=at + 1) for at in range(35)]
            + [span(100 + to, at + 1, f"b{to}", trace=at + 1) for at in range(35) for to in range(30)]
        ),
        "1,000 links",
    ),
    "document": (
        lambda: [span(1, duration=10**6)] + [span(at + 2, 1, f"s{at // 50}", 20 * at, name=word(at).ljust(80, "x")) for at in range(2000)],
        "exceeds a limit.*512 kB",
    ),
}


@pytest.mark.quick_rows("long step", "rate", "instances", "queues")
@pytest.mark.soak_except("long step", "rate", "instances", "queues", "links")
@pytest.mark.parametrize("case", TRACE_REFUSALS)
def test_traces_past_a_limit_are_refused_with_that_limit(case):
    spans, message = TRACE_REFUSALS[case]
    with pytest.raises(Mistake, match=message):
        imported(json.dumps(spans()), "t.json")


@pytest.mark.proof
def test_equal_network_times_give_a_constant_delay():
    for network in range(1, 20):
        spans = [
            record
            for at in range(1, 8)
            for record in (span(1, trace=at, duration=100 + network, kind="CLIENT"), span(2, 1, "cart", 0, 100, trace=at, kind="SERVER"))
        ]
        delay = imported(json.dumps(spans), "t.json")[0]["config"]["links"][1]["delay"]
        assert delay == {"law": "constant", "delay_ms": pytest.approx(network / 2000)}


def test_json_at_recursion_limit_raises_only_validation_error():
    for depth in range(sys.getrecursionlimit() - 150, sys.getrecursionlimit()):
        with suppress(Mistake):
            imported(json.dumps([span(1, kind="deep", timestamp=None)]).replace('"deep"', "[" * depth + "]" * depth), "t.json")
            pytest.fail("a span without a time was imported")
