"""The patches of a fix as its interfaces hand them out: for a proxy's file, and for a scenario's."""

import json
from dataclasses import replace
from pathlib import Path

import pytest

import simulator.scenarios
from simulator.importers.proxies.listing import list_notes
from simulator.importers.proxies.nginx.outline import drop_outline
from simulator.scenarios.document import merged, parse
from simulator.scenarios.mistake import Phrase
from simulator.studies.fix.exports.patch import write_patch, write_scenario_patch
from simulator.studies.fix.verdict.model import Change, Fix
from tests.importers.proxies.patching import fix_config, import_file, run_patch

pytestmark = pytest.mark.slow

BUILT_IN = sorted((Path(simulator.scenarios.__file__).parent / "builtin" / "load_balancer").glob("*.json"))
SCENARIO = """{
  "format": "distviz-scenario/1", "system": "load_balancer", "duration_s": 10,
  "config": {
    "servers": [{"count": 2, "speed": 1.50}],
    "strategy": {"name": "power_of_two", "choices": 3},
    "retries": {"retries": 1}
  }
}"""


def make_fix(config, *warnings):
    return Fix("settings", "Fix A", (), config, (), warnings)


def patch_scenario(content, config, folder):
    (folder / "shop.json").write_bytes(content)
    run_patch(write_scenario_patch(content, make_fix(config, "A warning."), "shop.json"), folder)
    return (folder / "shop.json").read_bytes()


@pytest.mark.parametrize("command", [("patch", "-p1"), ("git", "apply")], ids=" ".join)
def test_warnings_are_comments_above_the_diff(command, tmp_path):
    content = b"upstream shop {\n  server a:80;\n}\n"
    document, setup = import_file(content)
    fix = make_fix(fix_config(document, "least connections"), Phrase("Mind {what}.", what="the\n--- a/gap"), "Second.")
    patch = write_patch(document, fix, setup, "/etc/nginx/shop.conf").content
    assert patch.startswith(b"# Mind the --- a/gap.\n# Second.\n--- a/shop.conf\n+++ b/shop.conf\n@@ -1,3 +1,5 @@\n")
    (tmp_path / "shop.conf").write_bytes(content)
    run_patch(patch, tmp_path, command)
    assert (tmp_path / "shop.conf").read_bytes() == content.replace(b"{\n", b"{\n  zone shop_state 256k;\n  least_conn;\n")


def test_the_header_has_the_changes_and_the_tests_that_still_fail():
    document, setup = import_file(b"upstream shop {\n  server a:80;\n}\n")
    change = Change("least", "strategy", Phrase("Use {name}", name="least_conn"))
    fix = replace(make_fix(fix_config(document, "least connections"), "Mind."), changes=(change,), remaining="Hang still fails.")
    header = b"# Change: Use least_conn\n# Hang still fails.\n# Mind.\n--- "
    assert write_patch(document, fix, setup, "shop.conf").content.startswith(header)
    assert write_scenario_patch(SCENARIO.encode(), fix, "shop.json").startswith(header)


@pytest.mark.parametrize(("remedy", "is_shared"), [("least connections", True), ("max_fails", True), ("attempt timeout", False)])
def test_the_notes_say_which_changes_reach_other_routes(remedy, is_shared):
    routes = "location / { proxy_pass http://shop; }\nlocation /b { proxy_pass http://shop; }"
    document, _setup = import_file(f"upstream shop {{\nserver a:80;\nserver b:80;\n}}\nserver {{\n{routes}\n}}\n")
    assert not list_notes(document, fix_config(document, "least connections", "statuses"))
    earlier = document.proxy.model_copy(update={"directives": drop_outline(document.proxy.directives)})
    document = document.model_copy(update={"proxy": earlier})
    notes = " ".join(list_notes(document, fix_config(document, remedy)))
    assert ("also apply to them" in notes, "do not reach the other routes" in notes) == (is_shared, not is_shared)


def test_a_scenario_gets_only_the_changed_options(tmp_path):
    document = parse(SCENARIO)
    changes = {"strategy": {"name": "random"}, "retries": {"try_timeout_ms": 500}, "servers": [{"count": 3, "speed": 1.5}]}
    config = parse(document.document() | {"config": merged(document.config, changes)}).config
    expected = SCENARIO.replace('"count": 2', '"count": 3').replace('"power_of_two", "choices": 3', '"random"')
    expected = expected.replace('"retries": 1', '"retries": 1, "try_timeout_ms": 500')
    assert patch_scenario(SCENARIO.encode(), config, tmp_path).decode() == expected


def test_servers_that_actions_add_are_renumbered(tmp_path):
    actions = [{"at_ns": 1, "kind": "add_server"}, {"at_ns": 2, "kind": "crash", "target": "server-2"}]
    content = json.dumps(json.loads(SCENARIO) | {"actions": actions}).encode()
    patched = patch_scenario(content, merged(parse(content).config, {"servers": [{"count": 4}]}), tmp_path)
    assert [action.get("target") for action in json.loads(patched)["actions"]] == [None, "server-4"]


@pytest.mark.parametrize("path", BUILT_IN[::4], ids=lambda path: path.stem)
def test_a_built_in_scenario_is_patched(path, tmp_path):
    document = parse(path.read_bytes())
    changes = {"health": {"on": True, "interval_ms": 700, "timeout_ms": 700}, "outliers": {"on": True, "statuses": [500, 503]}}
    config = parse(document.document() | {"config": merged(document.config, changes), "compare": None}).config
    patched = patch_scenario(path.read_bytes(), config, tmp_path)
    assert parse(patched).config == config
    assert json.loads(patched) | {"config": None} == json.loads(path.read_bytes()) | {"config": None}
