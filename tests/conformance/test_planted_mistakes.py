"""Each conformance check catches a mistake that is planted in a lease lock, points to its line, and is silent without it."""

import json
import sys
import threading

import pytest

from simulator.conformance import check_system, watchdog
from simulator.conformance.checks import CHECKS
from simulator.custom_systems import folder
from simulator.scenarios.play import simulate
from tests.conformance.lease_lock import (
    CORRECT,
    MARK,
    SCENARIO,
    UNCHECKED,
    at_top,
    changed,
    checked,
    in_begin,
    marked,
    on_write,
)

pytestmark = pytest.mark.slow

FAILURE, WARNING = "failure", "warning"
INVARIANT, COVERAGE = 'watch=("highest",))', 'watch=("token",))'
ON_WRITE = "def on_write(self, m: Write, src: str) -> None:"
PEERS = 'frozenset(self.roster["client"])'
ECHO = on_write("self.broadcast(m, [src, src])") | {"    def on_grant(": "    def on_write(self, m, s): self.send(s, m)\n    def on_grant("}
MISTAKES = {
    "purity": {
        "random": (FAILURE, "random.choice() is not controlled", at_top("import random") | on_write("random.choice((1, 2))  # here")),
        "random alias": (FAILURE, "random.random()", at_top("from random import random as draw") | on_write("draw()  # here")),
        "unseeded": (FAILURE, "random.Random()", at_top("import random") | in_begin("self._rng = random.Random()  # here")),
        "uuid": (FAILURE, "uuid.uuid4()", at_top("import uuid") | on_write("uuid.uuid4()  # here")),
        "time": (FAILURE, "reads the real clock. Use self.clock()", at_top("import time") | on_write("time.time()  # here")),
        "datetime": (FAILURE, "real clock", at_top("from datetime import datetime") | on_write("datetime.now()  # here")),
        "sleep": (FAILURE, "Set a timer", at_top("import time") | on_write("time.sleep(60)  # here")),
        "set": (WARNING, "order of a set", on_write(f"for client in {PEERS}:  # here", "    pass")),
        "hash": (WARNING, "hash()", on_write("hash(src)  # here")),
        "print": (WARNING, "self.note()", on_write("print(src)  # here")),
    },
    "isolation": {
        "read": (FAILURE, "cluster.nodes", on_write('self.cluster.nodes["lock-0"].token  # here')),
        "alias": (FAILURE, "cluster.up", on_write("everything = self.cluster", "everything.up(src)  # here")),
        "global": (FAILURE, "global WRITES", at_top("WRITES = 0") | on_write("global WRITES  # here", "WRITES += 1")),
    },
    "declarations": {
        "reserved": (FAILURE, "Storage.seen is reserved", in_begin("self.seen = {}  # here")),
        "state unchecked": (FAILURE, "Client.state is reserved", {"=Config,": "=Config, check_nodes=False,"} | marked('"idle"')),
        "init": (FAILURE, "__init__", {"begin(self) -> None:\n        self.highest": "__init__(self):  # here\n        self.highest"}),
        "no role": (FAILURE, "Storage has no role", {'    role = "storage"\n': ""} | marked("class Storage(Node[Config]):")),
        "id": (FAILURE, "node id 'disk'", {'"storage-0"': '"disk"'} | marked("-> dict[str, type[Node[Config]]]:")),
        "no handler": (FAILURE, "No node handles the message Write", {"def on_write": "def write"} | marked("class Write(NamedTuple):")),
        "parameters": (FAILURE, "on_write(self, m, src)", {ON_WRITE: "def on_write(self, m):  # here"}),
        "unused handler": (WARNING, "Did you mean on_restart", {ON_WRITE: f"def on_restrat(self): ...  # here\n    {ON_WRITE}"}),
        "undeclared message": (FAILURE, "Write is not declared", {"Grant, Write)": "Grant)"} | marked("Write(self.fence))")),
        "class sent": (FAILURE, "Write Acquire(...)", {"Acquire())": "Acquire)  # here"}),
        "undeclared timer": (FAILURE, "'work' is not declared", {', "work"),': "),"} | marked('"work", 50 * MS)')),
        "timer without handler": (FAILURE, "handles the timer 'idle'", {'"work"),': '"work", "idle"),  # here'}),
        "timer of another role": (FAILURE, "Storage has no handler for the timer", on_write('self.set_timer("work", 1)  # here')),
        "missing comma": (FAILURE, "trailing comma", {'durable = ("highest",)': 'durable = ("highest")  # here'}),
        "then": (FAILURE, "on_stored", on_write('self.persist(then="stored")  # here')),
        "undeclared point": (FAILURE, "'stored' is not declared", on_write('self.reach("stored")  # here')),
        "unused point": (WARNING, "crash point 'stored'", {"config=Config,": 'config=Config, points={"stored": "Stored"},  # here'}),
        "send in begin": (FAILURE, "Move the call to on_start", in_begin('self.send("lock-0", Acquire())  # here')),
        "durable": (FAILURE, "Did you mean highest?", {'durable = ("highest",)': 'durable = ("higest",)  # here'}),
        "watch": (FAILURE, "watches holders", {COVERAGE: 'watch=("token", "holders"))  # here'}),
        "method": (FAILURE, "Did you mean persist?", on_write("self.presist()  # here")),
        "field": (FAILURE, "Did you mean highest?", on_write("self.highest = self.higest  # here")),
        "assigned field": (WARNING, "Did you mean highest?", on_write("self.higest = 1  # here")),
        "option": (FAILURE, "Did you mean lease_ms?", {"options.lease_ms * MS))": "options.leese_ms * MS))  # here"}),
        "lacks": (FAILURE, "Did you mean no_fencing?", {'lacks("no_fencing"):': 'lacks("no_fence"):  # here'}),
        "bug not offered": (FAILURE, "does not offer no_fencing", {'"none", "no_fencing"]': '"none"]'} | marked('"Planted bug")')),
        "any bug": (WARNING, "accepts any value", {'Literal["none", "no_fencing"]': "str"} | marked('"Planted bug")')),
        "bug by default": (FAILURE, "default of faulty", {'quantity("none", "Planted bug")': 'quantity("no_fencing", "Bug")  # here'}),
        "list": (FAILURE, "Storage.log contains a list. Use a tuple", in_begin("self.log = []  # here")),
    },
    "runs": {
        "later list": (FAILURE, "contains a list", in_begin("self.log = ()") | on_write("self.log = [*self.log, src]  # here")),
        "dict in place": (FAILURE, "mutated in place", in_begin("self.last = {}") | on_write("self.last[src] = m.token  # here")),
        "unchecked dict": (FAILURE, "in place", UNCHECKED | in_begin("self.last = {}") | on_write("self.last.update(a=m.token)  # here")),
        "unchecked set": (FAILURE, "left a set", UNCHECKED | in_begin("self.writers = set()  # here")),
        "module dict": (FAILURE, "LAST was changed", at_top("LAST = {}") | on_write("LAST[src] = True  # here")),
        "module counter": (
            FAILURE,
            "IDS was changed",
            at_top("import itertools", "IDS = itertools.count()") | on_write("next(IDS)  # here"),
        ),
        "class attribute": (
            FAILURE,
            "log",
            {'role = "storage"': 'role = "storage"\n    log = []'} | on_write("Storage.log.append(1)  # here"),
        ),
        "default argument": (FAILURE, "log was changed", {"m: Write, src: str": "m, src, log=[]"} | on_write("log.append(1)  # here")),
        "other node": (FAILURE, "field fence of client-", marked(ON_WRITE) | on_write('vars(self.cluster)["nodes"][src].fence = -1')),
        "receiver": (FAILURE, "Client has no handler for the message Write", on_write("self.send(src, m)  # here")),
        "destination": (FAILURE, "no node 'lock'", on_write('self.send("lock", Acquire())  # here')),
        "exception": (FAILURE, "Storage.on_write raised KeyError", on_write("{}[src]  # here")),
        "boolean invariant": (FAILURE, "returned True", {"< last else None": "< last else True"} | marked("-> Breach | None:")),
        "gauge": (FAILURE, "ZeroDivisionError", {"config=Config,": 'config=Config, gauges={"g": ("G", "", lambda w: 1 / 0)},  # here'}),
        "storm": (
            WARNING,
            "message storm",
            marked("Grant, Write),")
            | ECHO
            | {"def on_start(self) -> None:": 'def on_start(self):\n        self.send("storage-0", Write(0))'},
        ),
    },
    "repeatability": {
        "hidden clock": (
            FAILURE,
            "Two runs with the same seed differ. The first difference is in Storage.on_write",
            at_top("import time", "now = vars(time)['perf_counter_ns']") | marked(ON_WRITE) | on_write("self.at = now()"),
        ),
        "metric with an effect": (
            FAILURE,
            "same seed differ",
            at_top("import functools", "@functools.cache", "def log(): return []")
            | marked(ON_WRITE)
            | on_write("log().append(1)", "self.count = len(log())"),
        ),
    },
    "hash-order": {
        "set": (FAILURE, "PYTHONHASHSEED", on_write(f"self.order = tuple({PEERS} | set('abcdefgh'))  # here")),
    },
    "faults": {
        "restart": (
            FAILURE,
            "after crash storage-0 at 0.1 s, then restart storage-0",
            {ON_WRITE: f"def on_restart(self): self.log[0]  # here\n    {ON_WRITE}"} | in_begin("self.log = ()"),
        ),
        "duplicate": (FAILURE, "duplicate_link", in_begin("self._m = None") | on_write("assert m is not self._m  # here", "self._m = m")),
        "clock": (
            FAILURE,
            "skew",
            in_begin("self.at = -10**12") | on_write("assert self.clock() >= self.at  # here", "self.at = self.clock()"),
        ),
        "lost state": (WARNING, "add restart_wiped to refuses=", marked(INVARIANT) | {"0 < now < last": "now < last"}),
    },
    "invariants": {
        "no fence": (
            FAILURE,
            "tokens_rise is violated without a planted bug",
            marked(INVARIANT) | {"m.token < self.highest and": "False and"},
        ),
    },
    "planted-bugs": {
        "no effect": (
            WARNING,
            "No hunt found the planted bug no_fencing in 12 seeds",
            {'not self.lacks("no_fencing"):': '(self.lacks("no_fencing") or True):  # here'},
        ),
        "no lacks": (WARNING, "does not use lacks()", {'not self.lacks("no_fencing"):': 'self.options.faulty != "no_fencing":  # here'}),
    },
    "coverage": {
        "unreachable": (WARNING, "handed_on was not reached", marked(COVERAGE) | {".token > 1": ".token < 0"}),
        "never applies": (WARNING, "applies to no scenario", {INVARIANT: 'watch=("highest",), when=("clients", (7,)))  # here'}),
    },
    "documentation": {
        "summary": (WARNING, "not a sentence", {'fencing tokens.",': 'fencing tokens",  # here'}),
        "sources": (WARNING, "sources= is empty", {'("Gray and Cheriton 1989",),': "(),  # here"}),
        "role": (WARNING, "storage has no title", {', "storage": "Storage"},': "},  # here"}),
        "message": (WARNING, "Write has no docstring", {'    """A write under the lock."""\n': ""} | marked("class Write(NamedTuple):")),
        "option": (WARNING, "no title, unit, source, lower bound", {'quantity(3, "Clients", ge=1, le=20)': "3  # here"}),
        "property": (WARNING, "handed_on is not a sentence", marked(COVERAGE) | {'is granted."': 'is granted"'}),
        "no invariant": (WARNING, "no invariant", {"(tokens_rise, handed_on),": "(handed_on,),  # here"}),
        "bug": (WARNING, "no_fencing is not a sentence", {'any token."},': 'any token"},  # here'}),
        "hue": (WARNING, "hue=", {"config=Config,": 'config=Config, hue=("term",),  # here'}),
    },
}
ROWS = [pytest.param(check, *row, id=f"{check}-{name}") for check, rows in MISTAKES.items() for name, row in rows.items()]
HARMLESS = {
    "seeded generator": at_top("import random") | in_begin("self._rng = random.Random(self.index)") | on_write("self._rng.random()"),
    "order is irrelevant": on_write(f"self.known = any(client == src for client in {PEERS})", f"self.all = tuple(sorted({PEERS}))"),
    "private list": in_begin("self._log = []") | on_write("self._log.append(src)"),
    "private list unchecked": UNCHECKED | in_begin("self._log = []") | on_write("self._log.append(src)"),
    "constant dict": at_top("NEXT = {'a': 'b'}") | on_write("self.next = NEXT['a']"),
    "script": {"class Config(": "if __name__ == '__main__':\n    import time\n    print(time.time())\n\nclass Config("},
    "watched field set in a handler": {COVERAGE: 'watch=("written",))'} | on_write("self.written = m.token"),
    "helper named like a handler": {ON_WRITE: f"def on_stored(self): ...\n    {ON_WRITE}"} | on_write("self.on_stored()"),
}


def assert_found(findings, source, severity, words):
    (line,) = [number for number, text in enumerate(source.splitlines(), 1) if text.endswith(MARK)]
    matching = [finding for finding in findings if words in str(finding)]
    assert matching, [str(finding) for finding in findings]
    assert (matching[0].severity, matching[0].location.line) == (severity, line), str(matching[0])
    assert matching[0].location.file.endswith("lease_lock.py") and matching[0].advice


def test_every_check_has_a_planted_mistake():
    assert set(MISTAKES) == {check.name for check in CHECKS}


@pytest.mark.proof
def test_the_correct_version_has_no_finding(own):
    report = checked(own, CORRECT, seeds=12)
    assert [check.status for check in report.checks] == ["passed"] * len(CHECKS), repr(report)
    assert report.ok and report.verdict == "lease_lock passed."


@pytest.mark.parametrize(("check", "severity", "words", "changes"), ROWS)
def test_a_mistake_is_found_at_its_line(own, check, severity, words, changes):
    source = changed(changes)
    report = checked(own, source, check, *["invariants"] * (check == "coverage"), seeds=12)
    assert_found(report.checks[-1].findings, source, severity, words)
    assert report.ok == (severity == WARNING)


@pytest.mark.quick_rows("helper named like a handler")
@pytest.mark.parametrize("name", HARMLESS)
def test_harmless_code_has_no_finding(own, name):
    report = checked(own, changed(HARMLESS[name]), "purity", "isolation", "declarations", "runs")
    assert report.findings == []


@pytest.mark.proof
@pytest.mark.soak_except("sending loop", "invariant", "zero delay")
@pytest.mark.parametrize(
    ("words", "changes"),
    [
        ("Storage.on_write did not return", on_write("while True: pass  # here")),
        ("Storage.on_write did not return", on_write("while True: self.send(src, Grant(1))  # here")),
        ("Storage.begin did not return", in_begin("while True: pass  # here")),
        ("tokens_rise did not return", {'    world.ghost["last"] = now': "    while True: pass  # here"}),
        (
            "Simulated time stopped advancing",
            {ON_WRITE: f'def on_work_timeout(self): self.set_timer("work", 0)  # here\n    {ON_WRITE}'}
            | on_write("self.on_work_timeout()"),
        ),
    ],
    ids=["loop", "sending loop", "begin", "invariant", "zero delay"],
)
def test_an_endless_loop_is_reported_and_later_runs_are_skipped(own, monkeypatch, words, changes):
    monkeypatch.setattr(watchdog, "LIMIT_S", 0.5)
    source = changed(changes)
    report = checked(own, source)
    assert_found(report.failures, source, FAILURE, words)
    assert len(report.failures) == 1 and report.checks[-2].detail.startswith("fix ")


@pytest.mark.proof
def test_a_message_storm_within_one_slice_is_stopped(own, monkeypatch):
    monkeypatch.setattr(watchdog, "LIMIT_S", 0.5)
    (finding,) = checked(own, changed(ECHO), "runs").failures
    assert "message storm" in finding.advice


@pytest.mark.proof
def test_a_loop_that_catches_exceptions_is_stopped_outside_the_main_thread(own, monkeypatch):
    monkeypatch.setattr(watchdog, "LIMIT_S", 0.5)
    own.save("lease_lock.py", changed(on_write("while True:", "    try: sum(range(100))", "    except Exception: pass")))
    reports = []
    thread = threading.Thread(target=lambda: reports.append(check_system("lease_lock", only=["runs"])), daemon=True)
    thread.start()
    thread.join(timeout=120)
    assert "did not return" in reports[0].failures[0].message


def test_a_helper_module_is_checked_too(own):
    own.save("_jitter.py", "import random\n\ndef jitter():\n    return random.random()\n")
    (finding,) = checked(own, changed(at_top("from _jitter import jitter") | on_write("jitter()")), "purity").findings
    assert finding.location[:2] == (str(own.path / "_jitter.py"), 4)


@pytest.mark.proof
def test_a_scenario_that_shows_a_limit_is_a_warning_and_is_not_hunted(own):
    actions = [{"at_ns": 10**9, "kind": kind, "target": node} for node in ("lock-0", "storage-0") for kind in ("crash", "restart_wiped")]
    own.save("lease_lock.py", CORRECT)
    own.save("lost-disks.json", json.dumps(SCENARIO | {"actions": actions}))
    source = changed({'    world.ghost["last"] = now': '    world.ghost["last"] = max(now, last)'})
    report = checked(own, source, "runs", "invariants", seeds=2)
    assert [(finding.severity, finding.command) for finding in report.checks[0].findings] == [
        (WARNING, ("simulate", "lost-disks", "--seed", "1"))
    ]
    assert not any("lost-disks" in finding.context for finding in report.checks[1].findings)


@pytest.mark.proof
def test_the_checks_leave_the_system_as_it_was(own):
    own.save("lease_lock.py", CORRECT)
    before = simulate(folder.scenarios()["lease-lock"])["digest"]
    role = sys.modules["lease_lock"].LockServer
    methods = dict(vars(role))
    assert check_system("lease-lock", only=["runs", "repeatability"]).ok
    assert simulate(folder.scenarios()["lease-lock"])["digest"] == before
    assert vars(role) == methods


@pytest.mark.parametrize(("statement", "is_offered"), [("self.note('x', value=[1])", False), ("1 / 0", True)], ids=["type", "exception"])
def test_a_command_is_offered_only_if_its_run_shows_the_finding(own, statement, is_offered):
    finding = checked(own, changed(on_write(statement)), "runs").findings[0]
    assert bool(finding.command) is is_offered
