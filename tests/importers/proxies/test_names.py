"""The user's names for servers are stored in order and without credentials, follow changes of the pool, and appear in results."""

import json

import pytest

import distviz
from simulator.importers.proxies.listing import list_lines
from simulator.importers.proxies.patching.record import find_pool, record_patch
from simulator.importers.proxies.patching.several_pools import PoolFix, patch_pools
from simulator.importers.proxies.redaction import write_name
from simulator.inputs.proxy_terms import resized
from simulator.scenarios.document import parse, with_config
from simulator.scenarios.proxy_names import anonymise, drop_names, hide_names
from simulator.scenarios.server_names import label_servers, name_servers
from simulator.studies.stress.balancer.pool import describe_pool
from simulator.studies.stress.study import StressStudy
from tests.importers.proxies.named_files import FILES, MARKER, SECRET, load
from tests.importers.proxies.reading import applied, read, servers
from tests.studies.computing import compute_all, plan_study
from tests.studies.pool_files import NGINX

pytestmark = pytest.mark.slow

ONE, TWO, THREE = (f"zebra{number}.test:80" for number in (1, 2, 3))


@pytest.fixture
def shop(tmp_path):
    """Three groups of one server."""
    return load("nginx", tmp_path, 0)


@pytest.mark.parametrize("product", FILES)
def test_servers_are_named_in_their_order_and_without_credentials(product, tmp_path):
    document = load(product, tmp_path)
    names = ["zebra1", "zebra2", "zebra3"] if product == "haproxy" else [ONE, TWO, THREE]
    assert list(name_servers(document).values()) == names and servers(document, "weight")[1] == 2
    assert SECRET not in json.dumps(document.document()) and MARKER not in json.dumps(anonymise(document.document()))


@pytest.mark.parametrize(
    ("written", "name"),
    [
        ("https://ada:p@ss@web:443, ada:pass@db:5432", "https://web:443, db:5432"),
        ("/pay?key=a&b[]=c", "/pay?key=…"),
        ("web\x1b[2J\udcff", "web?[2J?"),
        *((name, name) for name in ("= /exact", r"~ \.php?$", "example.com:80 @fallback", "app@stream")),
    ],
)
def test_a_name_has_no_credentials_or_control_characters(written, name):
    assert write_name(written) == name


def test_names_follow_their_servers(shop):
    first, second, third = shop.config["servers"]
    for groups, names in (
        ([first | {"count": 3}, second, third], {0: ONE, 3: TWO, 4: THREE}),
        ([first, second | {"weight": 7}, third], {0: ONE, 1: TWO, 2: THREE}),
        ([first | {"count": 3}], {0: ONE, 1: TWO, 2: THREE}),
        ([first, second, third, second], {0: ONE, 1: TWO, 2: THREE}),
        ([first, third], {0: ONE}),
        ([second, third], {}),
    ):
        assert name_servers(with_config(shop, {"servers": groups})) == names
    assert name_servers(resized(shop, "-1")) == {0: ONE, 1: TWO}


def test_a_patch_keeps_the_names_of_the_servers_that_stay(shop):
    groups = shop.config["servers"]
    assert record_patch(shop, shop.config | {"servers": groups[:2]}).names.servers == [ONE, TWO]
    assert record_patch(shop, shop.config | {"servers": [*groups, groups[0]]}).names.servers == [ONE, TWO, THREE]


@pytest.mark.parametrize("product", ["nginx", "haproxy", "envoy", "traefik"])
def test_listed_lines_name_only_the_existing_servers(product, tmp_path):
    document = load(product, tmp_path, 0)
    first, second, third = document.config["servers"]
    config = document.config | {"servers": [first, second | {"weight": 5}, third | {"count": 2}]}
    named, hidden = (
        "\n".join(line.text for line in list_lines(each, config)) for each in (document, parse(anonymise(document.document())))
    )
    assert "zebra2" in named and "192.0.2.2" not in named and "192.0.2.4" in named
    assert MARKER not in hidden and "192.0.2.2" in hidden


@pytest.mark.parametrize("hide", [drop_names, anonymise])
def test_a_pool_without_names_is_found_by_its_directives(hide):
    setup = read(NGINX)
    document = parse(hide(applied(NGINX, upstream="admin").document()))
    fix = PoolFix("pool-2", document, document.config | {"strategy": {"name": "weighted_least_connections"}})
    assert b"+    least_conn;\n     server 10.0.2.1:9000" in patch_pools([fix], setup, "nginx.conf").diff


def test_equal_pools_without_names_are_told_apart_by_their_lines():
    text = "".join(f"upstream {name} {{\n server 10.0.0.1;\n}}\nserver {{ location / {{ proxy_pass http://{name}; }} }}\n" for name in "ab")
    text = text.replace("server {", "server { listen 81;", 1)
    origin = parse(anonymise(applied(text, upstream="b").document())).proxy
    assert find_pool(read(text), origin).upstream == "b" and find_pool(read(f"\n{text}"), origin) is None


def test_an_id_that_is_another_server_in_another_lane_has_both_names(shop):
    first, *others = shop.config["servers"]
    larger = with_config(shop, {"servers": [first | {"count": 2}, *others]})
    labels = {"server-0": ONE, "server-1": f"{TWO} / server-1", "server-2": f"{THREE} / {TWO}", "server-3": THREE}
    assert label_servers([shop, larger]) == labels


def test_a_proxy_with_its_defaults_has_no_names():
    assert parse(describe_pool({"servers": 2, "rate_per_s": 5, "service_ms": 50, "proxy": "nginx"})).proxy.names is None


def test_a_report_names_the_server_of_a_fault(shop):
    crash = {"at_ns": 11 * 10**9, "kind": "crash", "target": "server-1"}
    named = parse(shop.document() | {"duration_s": 20, "actions": [crash]})
    run, nameless = (distviz.simulate(document.document()) for document in (named, hide_names(named)))
    report, hidden = run.report, nameless.report
    assert {(row["server"], row["server_name"]) for row in run.requests} >= {("server-0", ONE), ("server-1", TWO)}
    row = report.table("servers").rows[1]
    assert (row.name, row.id) == (TWO, "server-1")
    assert TWO in " ".join(report.assumptions) and "server-1" in " ".join(hidden.assumptions)


def test_a_stress_test_names_the_server_that_it_hits_and_stores_no_name(shop):
    study = plan_study(StressStudy, shop, {"tests": ["crash"], "seeds": 2, "fault_s": 3, "strategies": ["random"]})
    results = compute_all(study)
    shown = json.dumps(study.conclude(results).document())
    assert TWO in shown and "server-1" not in shown and MARKER not in json.dumps([study.dump_plan(), study.dump(results)])
