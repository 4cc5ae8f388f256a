"""The edit operations of the diagram editor, without its interface. The server's validation checks what they produce."""

import random
import re

import pytest

from simulator.scenarios.document import parse
from simulator.scenarios.play import prepare
from simulator.systems.architecture.options.threats import Threats
from tests.front.blank_page import open_blank

pytestmark = pytest.mark.slow

SMALL = {
    "parts": [
        {"kind": "clients", "name": "people", "asks": [{"part": "door", "endpoint": "buy"}]},
        {"kind": "balancer", "name": "door", "target": "shop"},
        {
            "kind": "service",
            "name": "shop",
            "endpoints": [
                {
                    "name": "buy",
                    "steps": [
                        {"do": "work"},
                        {"do": "together", "branches": [[{"do": "call", "part": "store", "endpoint": "read"}]]},
                        {
                            "do": "saga",
                            "steps": [
                                {"part": "store", "endpoint": "write", "undo": ""},
                                {"part": "bank", "endpoint": "pay", "undo": "refund"},
                            ],
                        },
                    ],
                }
            ],
        },
        {"kind": "service", "name": "bank", "endpoints": [{"name": "pay", "steps": []}, {"name": "refund", "steps": []}]},
        {"kind": "store", "name": "store"},
    ],
    "links": [{"source": "shop", "target": "store"}, {"source": "shop", "target": "bank"}],
    "actions": [
        {"kind": "crash", "target": "store-0", "params": {}},
        {"kind": "partition", "target": "", "params": {"groups": "shop-0|bank-0"}},
    ],
}


@pytest.fixture
def edit(page, site):
    """edit(name, *given) -> the result of applying an edit function to the SMALL diagram."""
    open_blank(page, site)
    return lambda name, *given, drawing=SMALL: page.evaluate(
        """async ([drawing, name, given]) => {
        const modules = await Promise.all(
            ["edits", "connections"].map((file) => import(`/static/distviz/systems/architecture/editor/${file}.js`)));
        return Object.assign({}, ...modules)[name](drawing, ...given);
    }""",
        [drawing, name, given],
    )


def named(drawing, name):
    """The component with this name."""
    return next(component for component in drawing["parts"] if component["name"] == name)


def test_removing_a_component_removes_references(edit):
    left = edit("remove", "store")
    assert [step["do"] for step in named(left, "shop")["endpoints"][0]["steps"]] == ["work", "saga"]
    assert [step["part"] for step in named(left, "shop")["endpoints"][0]["steps"][1]["steps"]] == ["bank"]
    assert left["links"] == SMALL["links"][1:] and left["actions"] == SMALL["actions"][1:]
    assert named(edit("remove", "shop"), "door")["target"] == ""


def test_a_transaction_that_loses_a_step_does_not_take_in_the_next(edit):
    steps = [{"do": "call", "part": "store", "held_steps": 2}, {"do": "call", "part": "bank"}, {"do": "work"}, {"do": "pause"}]
    parts = [part | {"endpoints": [{"name": "buy", "steps": steps}]} if part["name"] == "shop" else part for part in SMALL["parts"]]
    left = edit("remove", "bank", drawing=SMALL | {"parts": parts})
    assert named(left, "shop")["endpoints"][0]["steps"] == [steps[0] | {"held_steps": 1}, *steps[2:]]


def test_renaming_a_component_or_endpoint_updates_references(edit):
    now = edit("rename", "shop", "kiosk")
    assert named(now, "door")["target"] == "kiosk" and {link["source"] for link in now["links"]} == {"kiosk"}
    assert now["actions"][1]["params"]["groups"] == "kiosk-0|bank-0"
    now = edit("renameEndpoint", "shop", 0, "order")
    assert named(now, "people")["asks"][0]["endpoint"] == "order" and named(now, "shop")["endpoints"][0]["name"] == "order"
    now = edit("renameEndpoint", "bank", 1, "back")
    assert named(now, "shop")["endpoints"][0]["steps"][2]["steps"][1] == {"part": "bank", "endpoint": "pay", "undo": "back"}


def test_threats_are_updated_on_rename_and_cleared_on_removal(edit):
    def naming(name):
        return {
            key: {field: name if value == "" else value for field, value in threat.items()}
            for key, threat in Threats().model_dump().items()
        }

    drawing = SMALL | {"threats": naming("store")}
    assert edit("rename", "store", "ledger", drawing=drawing)["threats"] == naming("ledger")
    drawing["threats"]["forged"]["source"] = "shop"
    assert edit("remove", "bank", drawing=drawing)["threats"] == drawing["threats"]
    assert edit("remove", "store", drawing=drawing)["threats"] == naming("")


def test_publish_step_tracks_rename_and_removal_of_its_targets(edit):
    step = {"do": "publish", "part": "ledger", "queue": "events"}
    drawing = {
        "parts": [
            {"kind": "service", "name": "shop", "endpoints": [{"name": "get", "steps": [step]}]},
            {"kind": "store", "name": "ledger"},
            {"kind": "queue", "name": "events", "target": ""},
        ],
        "links": [],
        "actions": [],
    }
    now = edit("rename", "events", "news", drawing=drawing)
    assert named(now, "shop")["endpoints"][0]["steps"] == [{"do": "publish", "part": "ledger", "queue": "news"}]
    for gone in ("ledger", "events"):
        assert named(edit("remove", gone, drawing=drawing), "shop")["endpoints"][0]["steps"] == []


def test_connect_depends_on_component_kind_and_disconnect_reverts_it(edit):
    now = edit("connect", "bank", "store")
    assert named(now, "bank")["endpoints"][0]["steps"] == [{"do": "call", "part": "store"}]
    assert edit("disconnect", "bank", "store", drawing=now) == SMALL
    assert [route["target"] for route in named(edit("connect", "door", "bank"), "door")["routes"]] == ["shop", "bank"]
    assert [call["part"] for call in named(edit("connect", "people", "bank"), "people")["asks"]] == ["door", "bank"]


@pytest.mark.parametrize(
    ("source", "target", "why"),
    [
        ("door", "door", "itself"),
        ("store", "shop", "cannot call other components"),
        ("shop", "people", "cannot be called"),
        ("bank", "door", "circular dependency"),
        ("shop", "store", "already calls"),
    ],
)
def test_invalid_connection_reports_reason(edit, source, target, why):
    assert re.search(why, edit("arrowError", source, target))


KINDS = ["clients", "balancer", "gateway", "service", "service", "cache", "store", "queue", "function", "attacker"]


def document(config, **more):
    return parse({"format": "distviz-scenario/1", "system": "architecture", "config": config, "duration_s": 5, **more})


def summary(config, **more):
    simulation = prepare(document(config, **more), keep=False)
    simulation.rush()
    return simulation.summary()


def random_command(chance, step):
    first, second = chance.randrange(100), chance.randrange(100)
    return chance.choices(
        [
            ("add", chance.choice(KINDS)),
            ("connect", first, second),
            ("remove", first),
            ("cut", first),
            ("copy", first, second),
            ("rename", first, f"名 {step}.-1"),
            ("path", first, chance.choice(["", "/a", "/b"])),
            ("parallel", first),
            ("undo",),
        ],
        [2, 12, 1, 2, 0.5, 1, 2, 1, 1],
    )[0]


@pytest.mark.proof
@pytest.mark.soak_except("0", "4", "5")
@pytest.mark.parametrize("seed", range(12))
def test_random_edits_give_diagrams_that_the_server_accepts_and_never_replace_an_arrow(draw, seed):
    chance = random.Random(seed)
    script = [("template", seed % 6), *(random_command(chance, step) for step in range(80))]
    states = draw(*script)
    for command, before, after in zip(script[1:], states, states[1:], strict=False):
        if command[0] == "connect":
            assert all(arrow in after["arrows"] for arrow in before["arrows"]), command
        if after["config"]:
            document(after["config"], duration_s=0.01)
    assert sum(state["config"] is not None for state in states) >= 5


@pytest.mark.proof
@pytest.mark.parametrize("index", range(6))
def test_every_template_sustains_its_load(draw, index):
    (state,) = draw(("template", index))
    found = summary(state["config"], duration_s=20, warm_up_s=2)
    assert found["served"] and not found["breaches"]
    assert all(component["answered"] for component in found["parts"] if component["kind"] != "clients")


@pytest.mark.proof
@pytest.mark.parametrize(
    "arrows",
    [
        "service>cache service>database",
        "service>database service>cache service 2>database",
        "service>cache cache>database service 2>cache",
        "service>database service 2>database service>cache service 2>cache",
    ],
)
def test_with_the_defaults_a_crashed_cache_overloads_the_database(draw, arrows):
    pairs = re.findall(r"(service 2|\w+)>(\w+)", arrows)
    script = [
        *(("add", kind) for kind in ("clients", "balancer", "service", "service", "cache", "store")),
        *(("connect", *pair) for pair in [("users", "balancer"), ("balancer", "service"), ("balancer", "service 2"), *pairs]),
    ]
    config = draw(*script)[-1]["config"]
    assert summary(config, duration_s=20)["served"]
    crashed = summary(config, duration_s=20, actions=[{"at_ns": 2_000_000_000, "kind": "crash", "target": "cache-0"}])
    assert (crashed["served"], crashed["bottleneck"], crashed["bottleneck_details"]["saturated"]) == (False, "database", True)


@pytest.mark.proof
def test_an_arrow_back_to_a_caller_becomes_a_callback_on_its_threads(draw):
    script = [("add", "clients"), ("add", "service"), ("add", "service"), ("connect", 0, 1), ("connect", 1, 2), ("connect", 2, 1)]
    _users, first, second = document(draw(*script)[-1]["config"]).config["parts"]
    assert [endpoint["name"] for endpoint in first["endpoints"]] == ["get", "callback"]
    assert second["endpoints"][0]["steps"][-1]["endpoint"] == "callback"
