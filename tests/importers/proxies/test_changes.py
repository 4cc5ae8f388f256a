"""The lines to change: the edited file gives the wanted options when it is read again, and the real programs accept it."""

import pytest

from simulator.importers import proxies
from simulator.scenarios.document import merged, parse
from tests.importers.proxies.reading import applied, edited, edited_yaml, read, scenario, servers
from tests.importers.proxies.real_syntax import check_with_program
from tests.importers.proxies.wanted_changes import CLIENTS, FILES, WISHES, group, strategy, wanted_by

pytestmark = pytest.mark.slow

CASES = [pytest.param(name, wish, id=f"{name}-{index}") for name, wishes in WISHES.items() for index, wish in enumerate(wishes)]
SETTINGS = ("weight", "backup", "disabled", "max_connections", "unchecked")


@pytest.mark.parametrize(("name", "wish"), CASES)
def test_edited_file_gives_the_wanted_options(name, wish):
    wanted = wanted_by(applied(FILES[name], CLIENTS), wish)
    changes = proxies.lines_to_change(wanted, wanted.config, read(FILES[name]))
    assert changes.exact and changes.edits, changes.text()
    site = merged(CLIENTS, {"config": {"health": {"path": wanted.options.health.path}}})  # a fact that no file sets
    again = applied((edited_yaml if name == "envoy" else edited)(FILES[name], changes.edits), site)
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


@pytest.mark.parametrize("name", [name for name in FILES if name != "direct"])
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


@pytest.mark.parametrize(
    ("text", "wish"),
    [
        (FILES["direct"], strategy("least_connections")),
        (FILES["direct"], group(0, count=3)),
        (FILES["plain"], {"health": {"on": True, "connect_only": False}}),
        (
            "limit_req_zone $binary_remote_addr zone=each:1m rate=5r/s;\nupstream app { server 10.0.0.1; server 10.0.0.2; }\n"
            "server {\n  limit_req zone=each;\n  location / {\n    proxy_pass http://app;\n  }\n}\n",
            {"rate_limit": {"rate_per_s": 100}},
        ),
    ],
    ids=["new upstream for a strategy", "new upstream for servers", "check without a path", "limit that hides another"],
)
def test_lines_that_can_break_a_site_are_not_shown(text, wish):
    wanted = wanted_by(applied(text), wish)
    for setup in (None, read(text)):
        changes = proxies.lines_to_change(wanted, wanted.config, setup)
        assert (changes.edits, changes.exact, len(changes.notes)) == ((), False, 1)


def test_scenario_without_a_configuration_has_no_lines():
    document = parse(scenario())
    assert proxies.lines_to_change(document, document.config) is None and "proxy" not in document.document()
