"""The lines to change: the edited file gives the wanted options when it is read again, and the real programs accept it."""

import shutil
import subprocess

import pytest

from simulator.importers import proxies
from simulator.scenarios.document import merged, parse
from tests.importers.proxies.reading import SAMPLES, applied, edited, edited_yaml, read, scenario, servers

DIRECT = (
    SAMPLES["nginx"].partition("    upstream")[0]
    + """    server {
        listen 127.0.0.1:18080;
        location / { proxy_pass http://198.51.100.1:8000/app/; }
    }
}
"""
)
PLAIN = """defaults
    mode http
    timeout connect 5s
    timeout client 1m
    timeout server 1m
listen shop
    bind 127.0.0.1:18080
    server a 198.51.100.1:80
    server b 198.51.100.2:80
"""
FILES = SAMPLES | {"direct": DIRECT, "plain": PLAIN}
CLIENTS = scenario(sources={"population": 100})


def group(index, **values):
    return lambda config: {"servers": [old | values if position == index else old for position, old in enumerate(config["servers"])]}


def strategy(name, **values):
    return {"strategy": {"name": name, **values}}


SERVERS = [group(1, count=1), group(1, count=5), group(0, count=2), group(1, weight=7), group(1, disabled=True)]
WISHES = {
    "nginx": [
        *SERVERS,
        strategy("smooth_weighted_round_robin"),
        strategy("power_of_two"),
        strategy("power_of_two", choices=1),
        strategy("nginx_hash", method="ip"),
        strategy("nginx_hash", method="modulo"),
        group(1, max_connections=None),
        group(0, max_connections=4),
        group(1, backup=True),
        group(2, disabled=False),
        {"passive": {"max_fails": 5}},
        {"retries": {"retries": 1, "try_timeout_ms": 1500, "within_ms": 4000, "retry_on": ["timeout"]}},
        {"balancers": {"count": 1}, "rate_limit": {"rate_per_s": 2.5, "burst": 5}},
        {"rate_limit": {"rate_per_s": None, "burst": 100}},
    ],
    "direct": [
        lambda config: group(0, count=3)(config) | strategy("weighted_least_connections"),
        {"rate_limit": {"rate_per_s": 50}},
        {"retries": {"try_timeout_ms": 2000}},
    ],
    "haproxy": [
        *SERVERS,
        strategy("haproxy_round_robin"),
        strategy("haproxy_random", draws=3),
        strategy("haproxy_hash", consistent=True),
        strategy("first", maxconn=1_000_000),
        group(1, max_connections=None),
        group(2, backup=False, unchecked=False),
        {"first_backup_only": False},
        {"retries": {"retries": 5, "target": "redispatch", "retry_on": ["timeout"], "try_timeout_ms": None, "wait_ms": 100}},
        {"health": {"interval_ms": 500, "timeout_ms": 200, "rise": 4, "connect_only": True}},
        {"queue": {"timeout_ms": 2000, "max_in_flight": 900}},
        strategy("haproxy_round_robin", static=True),
    ],
    "plain": [
        group(0, count=4, max_connections=1),
        strategy("sticky_cookie", first="least_connections"),
        {"queue": {"max_in_flight": 50}},
        {"health": {"on": True, "interval_ms": 1000, "timeout_ms": 1000, "connect_only": False}},
        {"retries": {"target": "redispatch", "redispatch_every": 1}},
    ],
    "envoy": [
        *SERVERS,
        strategy("smooth_weighted_round_robin"),
        strategy("random"),
        strategy("maglev"),
        strategy("least_request", choice_count=5),
        {"timeout_ms": 700, "breakers": {"max_requests": 10}, "panic_share": 0.25},
        {"retries": {"retries": 4, "target": "untried", "retry_on": ["timeout", "crashed", "refused"], "backoff_ms": 100}},
        {"health": {"interval_ms": 1500}, "outliers": {"consecutive": 9}},
    ],
}
CASES = [pytest.param(name, wish, id=f"{name}-{index}") for name, wishes in WISHES.items() for index, wish in enumerate(wishes)]
SETTINGS = ("weight", "backup", "disabled", "max_connections", "unchecked")


def wanted_by(document, wish):
    config = merged(document.config, wish(document.config) if callable(wish) else wish)
    return parse(document.document() | {"config": config, "compare": None})


def check_with_program(product, text, folder):
    command = {"nginx": ["nginx", "-t", "-e", "stderr", "-p", str(folder), "-c"], "haproxy": ["haproxy", "-c", "-f"]}[product]
    if not shutil.which(command[0]):
        pytest.skip(f"{command[0]} is not installed")
    (folder / "proxy.conf").write_text(text)
    result = subprocess.run([*command, folder / "proxy.conf"], capture_output=True, text=True, check=False, timeout=60)
    assert result.returncode == 0, result.stderr


@pytest.mark.parametrize(("name", "wish"), CASES)
def test_edited_file_gives_the_wanted_options(name, wish):
    wanted = wanted_by(applied(FILES[name], CLIENTS), wish)
    changes = proxies.lines_to_change(wanted, wanted.config, read(FILES[name]))
    assert changes.exact and changes.edits, changes.text()
    again = applied((edited_yaml if name == "envoy" else edited)(FILES[name], changes.edits), CLIENTS)
    assert [servers(again, setting) for setting in SETTINGS] == [servers(wanted, setting) for setting in SETTINGS]
    assert again.config | {"servers": None} == wanted.config | {"servers": None}


@pytest.mark.proof
@pytest.mark.parametrize("has_file", [True, False])
@pytest.mark.parametrize(("name", "wish"), [case for case in CASES if case.values[0] != "envoy"])
def test_real_program_accepts_the_lines(name, wish, has_file, tmp_path):
    """Without the file, the same lines are changed, but the new ones have example addresses."""
    wanted = wanted_by(applied(FILES[name], CLIENTS), wish)
    edits = proxies.lines_to_change(wanted, wanted.config, read(FILES[name])).edits
    if not has_file:
        stored = proxies.lines_to_change(parse(wanted.document()), wanted.config)
        assert "hunter2" not in stored.text() and "198.51" not in stored.text()
        assert [edit.line for edit in stored.edits] == [edit.line for edit in edits]
        edits = [edit._replace(add=other.add) for edit, other in zip(edits, stored.edits, strict=True)]
    check_with_program(wanted.proxy.product, edited(FILES[name], edits), tmp_path)


@pytest.mark.parametrize("name", FILES)
def test_lanes_are_the_products_own_strategies(name):
    document = applied(FILES[name])
    for position, lane in enumerate(document.lanes("en")):
        changes = proxies.lines_to_change(document, merged(document.config, lane["config"]))
        assert changes.exact and bool(changes.edits) == (position > 0)
        assert position == 0 or lane["title"] == "round robin" or lane["title"] in changes.edits[0].add


@pytest.mark.parametrize(
    ("name", "wish", "note"),
    [
        ("nginx", strategy("peak_ewma"), "NGINX has no strategy like peak_ewma"),
        ("haproxy", strategy("power_of_two"), "balance random(2), which is simulated as haproxy_random"),
        ("nginx", {"health": {"on": True}}, "still differs from the simulated setup in: health."),
        ("envoy", group(0, max_connections=3), "servers.max_connections"),
        ("nginx", lambda config: group(1, backup=True)(config) | strategy("power_of_two"), "does not allow backup servers"),
    ],
)
def test_what_the_product_cannot_do_is_said(name, wish, note):
    wanted = wanted_by(applied(FILES[name]), wish)
    changes = proxies.lines_to_change(wanted, wanted.config)
    assert not changes.exact and note in changes.text()


def test_scenario_without_a_configuration_has_no_lines():
    document = parse(scenario())
    assert proxies.lines_to_change(document, document.config) is None and "proxy" not in document.document()
