"""Real-world Compose files are parsed as Docker Compose parses them."""

import gzip
import json
from io import BytesIO

import pytest
import yaml

from simulator.importers.compose import read_compose
from simulator.importers.diagram.kinds import kind_of
from simulator.scenarios.mistake import Mistake
from tests.importers.compose.diagrams import SHOP
from tests.importers.logs.reading import shared
from tests.importers.traces.mutated import mutated

pytestmark = pytest.mark.slow


def read(text: str | bytes, **variables: str):
    return read_compose(BytesIO(text.encode() if isinstance(text, str) else text), variables)


def said(found) -> dict:
    return {(link.source, link.target): link.evidence for link in found.links}


@pytest.mark.parametrize("name", ["hotel-reservation.yml", "opentelemetry-demo-shop.yaml", "social-network.yml", "voting-app.yml"])
def test_samples_have_expected_components_and_links(name):
    wanted = json.loads(shared("samples/readings.json"))[f"compose/{name}"]
    found = read(shared(f"samples/compose/{name}"))
    assert [part.name for part in found.components] == wanted["parts"]
    named = [[link.source, link.target] for link in found.links if {"depends_on", "links"} & set(link.evidence)]
    assert sorted(named) == sorted(wanted["links"])


def test_sample_kinds_sizes_and_profiles():
    parts = {part.name: part for part in read(shared("samples/compose/voting-app.yml")).components}
    assert [parts[name].kind for name in ("vote", "redis", "db")] == ["service", "cache", "store"]
    assert parts["seed"].profiles == ("seed",) and parts["vote"].profiles == ()
    demo = {part.name: part for part in read(shared("samples/compose/opentelemetry-demo-shop.yaml")).components}
    assert (demo["valkey-cart"].kind, demo["astronomy-db"].kind, demo["frontend-proxy"].kind) == ("cache", "store", "proxy")
    assert demo["ad"].memory_bytes == 300 << 20 and demo["otel-collector"].monitoring and not demo["cart"].monitoring


def test_component_kinds_and_sizes():
    found = read(SHOP)
    assert {part.name: part.kind for part in found.components} == {
        "web": "service",
        "worker": "service",
        "stock": "service",
        "gateway": "proxy",
        "db": "store",
        "cache": "cache",
        "queue": "queue",
        "kafka-ui": "service",
    }
    sizes = {part.name: (part.instances, part.cpus, part.memory_bytes) for part in found.components}
    assert sizes["web"] == sizes["worker"] == (3, 0.5, 512 << 20)
    assert sizes["stock"] == (1, 1.5, 3 << 29) and sizes["db"] == (1, None, None)
    assert [part.name for part in found.components if part.monitoring] == ["kafka-ui"]
    assert [remark.values for remark in found.remarks] == [{"names": "STOCK_ADDR"}]


def test_links_come_from_addresses_not_other_values():
    assert said(read(SHOP)) == {
        ("web", "db"): ("depends_on", "environment"),
        ("web", "cache"): ("environment",),
        ("worker", "db"): ("depends_on", "environment"),
        ("worker", "cache"): ("environment",),
        ("worker", "queue"): ("environment",),
        ("worker", "stock"): ("environment", "command"),
        ("stock", "db"): ("links", "environment"),
        ("gateway", "web"): ("command",),
    }


def test_custom_image_is_classified_by_its_first_word():
    parts = read("services: {a: {build: ., image: etl-kafka}, b: {build: ., image: shop/postgres-etl}, orders-db: {build: .}}").components
    assert [part.kind for part in parts] == ["service", "store", "store"]


@pytest.mark.parametrize(
    ("image", "watching"),
    [
        ("jaegertracing/all-in-one:1.60", True),
        ("jaegertracing/example-hotrod", False),
        ("otel/opentelemetry-collector-contrib", True),
        ("oliver006/redis_exporter", True),
        ("dpage/pgadmin4", True),
        ("grafana/grafana", True),
        ("redis", False),
        ("shop/hotel", False),
    ],
)
def test_monitoring_components_are_detected(image, watching):
    assert read(f"services: {{a: {{image: '{image}'}}}}").components[0].monitoring is watching


def test_a_link_is_a_call_where_an_address_is_known():
    found = read("services: {a: {image: a, depends_on: [b]}, b: {image: b, environment: ['C_URL=http://c']}, c: {image: c}}")
    assert [(link.source, link.target, link.is_call) for link in found.links] == [("a", "b", False), ("b", "c", True)]


def test_two_components_alone_on_a_network_are_linked():
    networks = {"db": ["back"], "web": ["back", "front"], "proxy": ["front"], "other": ["all"], "more": ["all"], "most": ["all"]}
    text = json.dumps({"services": {name: {"build": ".", "networks": members} for name, members in networks.items()}})
    assert said(read(text)) == {("web", "db"): ("networks",), ("proxy", "web"): ("networks",)}


def test_component_aliases_are_resolved():
    found = read("""
services:
  web: {image: web, environment: {A: "http://shop-db:1", B: "http://box:2", C: "http://store:3"}}
  one: {image: one, container_name: shop-db}
  two: {image: two, hostname: box}
  three: {image: three, networks: {default: {aliases: [store]}}}
""")
    assert [link.target for link in found.links] == ["one", "two", "three"]


@pytest.mark.parametrize(
    ("written", "value"),
    [
        ("${A}", "1"),
        ("$A", "1"),
        ("${A:-2}", "1"),
        ("${EMPTY:-2}", "2"),
        ("${EMPTY-2}", ""),
        ("${NONE-2}", "2"),
        ("${NONE:-${A}}x", "1x"),
        ("${NONE:-${NO:-3}}", "3"),
        ("${A:+4}", "4"),
        ("${NONE:+4}", ""),
        ("${A?must be there}", "1"),
        ("$${A}", "${A}"),
        ("${NONE}", "${NONE}"),
        ("a$", "a$"),
        ("${A", "1"),
    ],
)
def test_variables_have_their_values_or_defaults(written, value):
    found = read(json.dumps({"services": {"web": {"image": written}}}), A="1", EMPTY="")
    assert found.components[0].image == value
    assert found.remarks == (("Undefined variables: NONE.",) if value == "${NONE}" else ())


def test_later_yaml_documents_are_merged():
    found = read("services: {a: {image: a, environment: {X: 1}}}\n---\nservices: {a: {scale: 4, profiles: !reset null}, b: {image: b}}")
    assert [(part.name, part.image, part.instances) for part in found.components] == [("a", "a", 4), ("b", "b", 1)]


def test_external_files_are_reported():
    found = read("include: [more.yml]\nservices: {a: {image: a, extends: {file: base.yml, service: a}}}")
    assert found.remarks == (
        "The file includes other files that were not imported: more.yml.",
        "a extends a service in base.yml, which was not imported.",
    )


@pytest.mark.parametrize(
    "saved",
    [
        lambda text: text.encode("utf-16"),
        lambda text: text.encode("utf-8-sig"),
        lambda text: gzip.compress(text.encode()),
        lambda text: f"```yaml\n{text}```\n".encode(),
        lambda text: text.replace(": ", ":\xa0").encode(),
        lambda text: text.replace("\n", "\r\n").encode(),
        lambda text: text.replace("services:", "version: '2.4'\nservices:").encode(),
    ],
)
def test_encoding_and_formatting_do_not_matter(saved):
    assert read(saved(SHOP)) == read(SHOP)


def test_version_1_format_has_top_level_services():
    found = read("web: {build: ., links: [db]}\ndb: {image: mysql}")
    assert said(found) == {("web", "db"): ("links",)}


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("", "empty"),
        ("services:\n  web:\n\timage: a\n", "Line 3 is indented with a tab"),
        ("hello", "defines no services"),
        ("services: {}", "defines no services"),
        ("apiVersion: v1\nkind: Service\nmetadata: {}\n", "Kubernetes"),
        ("services: {a: {extends: b}, b: {extends: a}}", "a extends itself: a → b → a"),
        ("services: {a: {extends: b}}", "a extends b, which is not defined in the file"),
        ("[" * 500, "nested too deeply"),
        ("services: &a {a: {image: *a}}", "nested too deeply"),
        ("services: {a: {image: !!python/object:os.system x}}", "Invalid YAML at line 1"),
        ("#" * (257 << 10), "must not exceed 262,144 bytes"),
        (
            f"x: &x {{{', '.join(f'k{n}: 1' for n in range(500))}}}\n" + "".join(f"y{n}: {{<<: *x}}\n" for n in range(300)),
            "exceeds 100,000 values",
        ),
        (
            "x0: &x0 [a]\n"
            + "".join(f"x{n}: &x{n} [{', '.join([f'*x{n - 1}'] * 9)}]\n" for n in range(1, 9))
            + "services: {a: {image: *x8}}",
            "exceeds 500,000 values",
        ),
    ],
    ids=lambda value: value[:40],
)
def test_unreadable_file_is_rejected_with_a_message(text, message):
    with pytest.raises(Mistake, match=message):
        read(text)


@pytest.mark.parametrize(
    ("image", "kind"),
    [
        ("redis", "cache"),
        ("localhost:5000/library/redis:7", "cache"),
        ("redis/redis-stack", "cache"),
        ("mongo-express", "service"),
        ("rediscommander/redis-commander", "service"),
        ("bitnami/postgresql-repmgr:16", "store"),
        ("", "service"),
        ("shop/web:redis", "service"),
        ("prometheuscommunity/postgres-exporter", "service"),
        ("mcr.microsoft.com/mssql/server:2022-latest", "store"),
        ("docker.io/bitnami/kafka", "queue"),
        ("haproxytech/haproxy-alpine:2.9", "proxy"),
    ],
)
def test_kind_is_inferred_from_image(image, kind):
    assert kind_of(image) == kind


@pytest.mark.soak
def test_unexpected_value_is_ignored_or_rejected():
    read_at_all = 0
    for document in mutated(yaml.safe_load(SHOP)["services"], odd=(None, True, "x", [[1]], {"a": {}}, "1e999")):
        try:
            read_at_all += bool(read(json.dumps({"services": document})).components)
        except Mistake as refused:
            assert "extends" in refused.field
    assert read_at_all > 100
