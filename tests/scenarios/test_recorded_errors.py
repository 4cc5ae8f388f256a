"""The validation errors for invalid options and actions are as recorded."""

from pathlib import Path

from simulator.scenarios.document import parse
from simulator.scenarios.mistake import Mistake
from tests.recorded_text import assert_as_recorded
from tests.runs.conftest import DOCUMENT, PROTOCOL
from tests.studies.questions import service, single, users

S = 10**9
OPTIONS = [
    {"servers": []},
    {"servers": 3},
    {"servers": [{"count": 0}]},
    {"servers": [{"count": 1.5}]},
    {"servers": [{"speed": -1}]},
    {"servers": [{"cuont": 2}]},
    {"servers": [{"discipline": "lifo?"}]},
    {"servers": [{"backup": "maybe"}]},
    {"service": {"law": "exponentail"}},
    {"service": "exponential"},
    {"strategy": {"name": "random", "choices": 2}},
    {"arrivals": {"law": "poisson", "rate_per_s": 1e12}},
    {"arrivals": {"law": "poisson", "rate_per_s": 10_000_000}, "fan_out": 4},
    {"service": {"law": "exponential", "mean_ms": None}},
    {"retries": {"retry_on": ["never"]}},
    {"timeout_ms": "soon"},
    {"panic_share": 2},
]
ACTIONS = [
    {"at_ns": -1, "kind": "crash", "target": "server-1"},
    {"at_ns": 11 * S, "kind": "crash", "target": "server-1"},
    {"at_ns": S, "kind": "crahs", "target": "server-1"},
    {"at_ns": S, "kind": "crash"},
    {"at_ns": S, "kind": "crash", "target": "server-4"},
    {"at_ns": S, "kind": "crash", "target": "server-1", "params": {"factor": 2}},
    {"at_ns": S, "kind": "slow", "target": "server-1", "params": {"factor": 0}},
    {"at_ns": S, "kind": "slow", "target": "server-1", "params": {"factor": "twice"}},
    {"at_ns": S, "kind": "rate", "target": "server-1", "params": {"factor": 2}},
]
PROTOCOL_ACTIONS = [
    {"at_ns": 0, "kind": "crash", "target": "acceptor-9"},
    {"at_ns": 0, "kind": "cut", "target": "acceptor-0"},
    {"at_ns": 0, "kind": "partition", "params": {"groups": "acceptor-0|nobody"}},
]
DIAGRAMS = [
    {"parts": [users(1), service("api", 1), service("api", 1)]},
    {"parts": [users(1), service("api", 1, {"do": "call", "part": "db"})]},
    {"parts": [users(1), service("api", 1, {"do": "call", "part": "api"})]},
    {"parts": [users(1), {"kind": "servise", "name": "api"}]},
]
FIELDS = [{"duration_s": 0}, {"warm_up_s": 10}, {"seed": -1}, {"format": "other"}, {"objective": {"percentile": 1}}]


def error(document):
    try:
        parse(document)
    except Mistake as found:
        return f"[{found.field}] {found}"
    return "valid"


def test_errors(pytestconfig):
    cases = [(DOCUMENT, {"config": options}) for options in OPTIONS] + [(DOCUMENT, fields) for fields in FIELDS]
    cases += [(DOCUMENT, {"actions": [action]}) for action in ACTIONS] + [(PROTOCOL, {"actions": [action]}) for action in PROTOCOL_ACTIONS]
    cases += [(single(1), {"config": diagram}) for diagram in DIAGRAMS]
    text = "\n".join(f"{change}\n    {error(document | change)}" for document, change in cases)
    assert_as_recorded(pytestconfig, Path(__file__).with_name("transcripts") / "errors.txt", text)
