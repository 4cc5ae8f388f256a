"""Files that `docker compose config` accepts are read with the same meaning."""

from io import BytesIO

import pytest

from simulator.importers.compose import read_compose
from simulator.importers.traces.attributes import READ, read_attributes
from simulator.importers.traces.span import Origin
from simulator.scenarios.mistake import Mistake
from tests.importers.importing import imported

pytestmark = pytest.mark.slow

REST = "  db: {image: postgres}\n  cache: {image: redis}\n"


def links_of(text, name=""):
    return {(link.source, link.target) for link in read_compose(BytesIO(text.encode()), name=name).links}


@pytest.mark.parametrize(
    "web",
    [
        "    x-a: &on [cache]\n    x-b: &on [db]\n    depends_on: *on\n",
        "    command: [test, a, =, b]\n    depends_on: [db]\n",
        "    command:\n      - =\n      - <<\n    depends_on: [db]\n",
        "    depends_on:\t[db]\t# first\n",
        "    depends_on:\n      - db\t\n",
        "    command: run\t--host\tdb\n",
        "    restart: always\t\n\t\n\t# note\n    depends_on: [\n\tdb,\t]\n",
        '    links: ["db"] \t\n',
        "    hostname: 2024-13-45\n    depends_on: [db]\n",
    ],
)
def test_yaml_that_compose_accepts(web):
    assert links_of(f"services:\n  web:\n    image: shop\n{web}{REST}") == {("web", "db")}


@pytest.mark.parametrize(
    ("value", "targets"),
    [("[db]", {"db", "cache"}), ("!override [db]", {"db"}), ("!override {db: {condition: service_started}}", {"db"}), ("!reset []", set())],
)
@pytest.mark.parametrize("by", ["extends", "a second file"])
def test_override_and_reset_replace_a_value(value, targets, by):
    base = "{image: shop, depends_on: [cache]}"
    text = (
        f"services:\n  base: {base}\n  web: {{extends: base, depends_on: {value}}}\n{REST}"
        if by == "extends"
        else f"services:\n  web: {base}\n{REST}---\nservices:\n  web: {{depends_on: {value}}}\n"
    )
    assert {target for source, target in links_of(text) if source == "web"} == targets


def test_the_empty_profile_is_active():
    document, _remarks = imported('services:\n  web: {image: a, profiles: ["", dev]}\n  debug: {image: b, profiles: [dev]}', "compose.yaml")
    assert [part["name"] for part in document["config"]["parts"]] == ["clients", "web"]


@pytest.mark.parametrize(("file", "followed"), [("compose.yaml", True), ("./compose.yaml", True), ("../compose.yaml", False)])
def test_extends_follows_the_files_own_name(file, followed):
    text = f"services:\n  base: {{image: shop, scale: 3}}\n  web: {{extends: {{file: {file}, service: base}}}}\n"
    document, remarks = imported(text, "compose.yaml")
    assert (document["config"]["parts"][-1]["instances"] == 3, not remarks) == (followed, followed)


def test_missing_files_are_named_as_the_cause():
    _document, remarks = imported("services:\n  web: {image: shop, env_file: web.env}\n" + REST, "compose.yaml")
    assert len(remarks) == 1 and "env_file" in remarks[0] and remarks[0].endswith(": web.")
    with pytest.raises(Mistake, match="only includes other files"):
        imported("include: [web.yaml, db.yaml]\n", "compose.yaml")


@pytest.mark.parametrize(
    ("labels", "routed"),
    [
        ("labels: ['traefik.http.routers.shop.rule=Host(`shop`)']", True),
        ("deploy: {labels: {traefik.enable: true}}", True),
        ("labels: {traefik.enable: false, traefik.http.routers.shop.rule: x}", False),
        ("labels: [team=shop]", False),
        ("labels: [traefik.enable=true, traefik.tcp.routers.shop.rule=x]", False),
    ],
)
def test_traefik_routes_to_labelled_services(labels, routed):
    text = f"services:\n  edge: {{image: 'traefik:v3.1', labels: [traefik.enable=true]}}\n  shop: {{image: traefik/whoami, {labels}}}\n"
    assert links_of(text) == ({("edge", "shop")} if routed else set())


def test_a_traefik_label_without_a_proxy_or_a_rule_is_reported_as_not_imported():
    document, _remarks = imported("services:\n  shop: {image: shop, labels: [traefik.enable=true]}\n", "compose.yaml")
    assert [entry["reason"] for entry in document["import_report"] if "traefik" in entry.get("field", "")] == ["other_file"]


def test_a_span_names_its_peer_by_the_current_attribute():
    tags = {"service.peer.name": "orders-db", "db.system": "postgresql"}
    assert tags.keys() <= READ and read_attributes("client", tags, Origin())[1].name == "orders-db"
