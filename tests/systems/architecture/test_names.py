"""Components may be named in any script: such a diagram runs and takes faults. tests/web/test_diagram_names.py exports it."""

import pytest

from simulator.systems.architecture.options.names import valid_name
from tests.systems.architecture.diagrams import ROUGH, built, clients, go
from tests.systems.architecture.unusual_names import NAMES, scenario


@pytest.mark.parametrize(
    ("text", "name"),
    [
        *[(name, name) for name in NAMES],
        (" a,b|c->d\n", "a;b/c→d"),
        ("", "component"),
        ("a\u202eb\tc", "a b c"),
        ("-->>", "-→>"),
        ("x" * 39 + " y", "x" * 39),
    ],
)
def test_any_text_becomes_a_valid_name(text, name):
    assert valid_name(text) == name == valid_name(name)


def test_taken_name_gets_a_number():
    assert valid_name("db", {"db", "db 2"}) == "db 3" and valid_name("x" * 50, {"x" * 40}) == "x" * 38 + " 2"


@pytest.mark.proof
def test_nemesis_injects_and_repairs_every_fault():
    config = scenario()["config"] | {"nemesis": ROUGH | {"rate_per_s": 20, "mean_duration_ms": 50}}
    run = go(built(config, seconds=8), 8)
    actions = run.trace.take()["actions"]
    assert set(ROUGH["faults"]) <= {action["kind"] for action in actions}
    assert not [action for action in actions if action.get("refused")] and not run.cluster.is_degraded()


def test_publications_with_the_same_dotted_name_stay_apart():
    step = {"do": "publish", "part": "store", "queue": "queue"}
    parts = [
        clients(10),
        {"kind": "service", "name": "api", "endpoints": [{"name": "v2", "steps": [step]}]},
        {"kind": "function", "name": "api.v2", "steps": [step]},
        {"kind": "store"},
        {"kind": "queue", "target": "store"},
    ]
    assert [publication.name for publication in built({"parts": parts}).program.publications] == ["api.v2", "api.v2 1"]
