"""`Scenario.options` reads every path into the system's config, and is still the dictionary of earlier releases."""

import copy
import json
import pickle

import pytest
import yaml

import distviz
from simulator.engine.system import system_keys
from simulator.python_api.tables import flattened
from simulator.scenarios.option_paths import option_paths
from simulator.scenarios.wants import schema_of

pytestmark = pytest.mark.slow

KEY = "one-slow-server"


@pytest.mark.parametrize(
    ("path", "value"),
    [
        ("servers.0.count", 5),
        ("servers.1.stops.length.mean_ms", 7),
        ("config.servers.0.count", 5),
        ("config.timeout_ms", 900),
        ("strategy", {"name": "random"}),
        ("retries.retry_on.0", "timeout"),
    ],
)
def test_a_path_that_was_set_can_be_read(path, value):
    options = distviz.load_scenario(KEY, {path: value}).options
    assert path in options and options[path] == options.get(path) == value


def test_an_option_of_a_group_that_is_off_is_none():
    options = distviz.load_scenario("replicated_log").options
    assert options["network.produce"] is None and options["network.produce.mean_ms"] is None
    assert "network.produce" in options and options.get("network.produce", 5) is None
    assert "network.produce.mean_ms" not in options and options.get("network.produce.mean_ms", 5) == 5


def test_other_paths_are_missing():
    options = distviz.load_scenario(KEY).options
    own_fields = ("seed", "duration_s", "warm_up_s", "title", "title.en", "objective", "config", "system")
    for path in ("servers.2", "servers.-1", "servers.0.cont", "timeout_ms.x", "", 0, *own_fields):
        assert path not in options and options.get(path, "default") == "default"
        with pytest.raises(KeyError):
            options[path]


def test_it_lists_and_copies_as_before():
    scenario = distviz.load_scenario(KEY)
    options, released = scenario.options, flattened(scenario.to_dict()["config"])
    assert isinstance(options, dict) and (options, repr(options), json.dumps(options)) == (released, repr(released), json.dumps(released))
    assert copy.deepcopy(options)["servers.0.count"] == pickle.loads(pickle.dumps(options))["servers.0.count"] == 9
    del options["timeout_ms"]
    assert "timeout_ms" not in options


def test_yaml_dumps_it_as_a_plain_dictionary():
    options = distviz.load_scenario(KEY).options
    assert yaml.safe_dump(options) == yaml.dump(options) == yaml.safe_dump(dict(options))


@pytest.mark.parametrize("system", system_keys())
def test_every_option_that_the_command_line_lists_can_be_read(system):
    scenario = distviz.load_scenario(system)
    options = scenario.options
    for option in option_paths(schema_of(scenario.document.facts.config), scenario.to_dict()["config"]):
        assert options[".".join(option.path)] == option.value
