"""What a newcomer gets wrong in a first protocol is explained in one sentence by `simulate` and `hunt`."""

import json
import subprocess
import sys
from zipfile import ZipFile

import pytest

from simulator.custom_systems import folder
from simulator.engine.custom.checked_declarations import SETTINGS
from simulator.engine.custom.node_warnings import NodeWarning
from simulator.engine.custom.reserved_names import RESERVED
from simulator.engine.system import system_named
from simulator.scenarios.json_lines import line_of_field
from simulator.scenarios.play import prepare
from simulator.studies.hunt.search import hunted
from simulator.terminal.command import CommandError
from tests.built_wheel import wheel  # noqa: F401  a fixture
from tests.conformance.lease_lock import CORRECT, SCENARIO, UNCHECKED, changed, checked, in_begin, on_write
from tests.own_folder import example
from tests.terminal.screens import as_json, piped

pytestmark = pytest.mark.slow

COMMANDS = {"simulate": ["simulate"], "hunt": ["hunt", "--seeds", "12", "--set", "faulty=no_fencing"]}
both_commands = pytest.mark.parametrize("command", COMMANDS)
MISUSE = {
    "state without checks": ({"=Config,": "=Config, check_nodes=False,"}, "Client.state is reserved by the engine"),
    "undeclared message": ({"Grant, Write)": "Grant)"}, "The message Write is not declared"),
    "no handler": ({"def on_write": "def write"}, "Storage has no handler for the message Write: define on_write(self, m, src)."),
    "class": ({"Acquire())": "Acquire)"}, "The class Acquire was sent instead of a message"),
    "destination": ({'self.roster["storage"][0]': '"storage"'}, "no node 'storage' to send to: use one id from self.roster, such as 'stor"),
    "send in begin": (in_begin('self.send("client-0", Grant(1))'), "Storage.begin sends a message"),
    "undeclared timer": ({', "work"),': "),"}, "The timer 'work' is not declared"),
    "timer without handler": ({"on_work_timeout": "on_work"}, "define on_work_timeout(self)."),
    "then": (on_write('self.persist(then="stored")'), "define on_stored(self)."),
    "point": (on_write('self.reach("stored")'), "The crash point 'stored' is not declared"),
    "parameters": ({"m: Write, src: str": "m: Write"}, "the engine calls it as on_write(self, m, src)."),
    "boolean invariant": ({"< last else None": "< last else True"}, "The invariant tokens_rise returned True"),
}


def refusal(own, command: str, key: str = "lease-lock") -> str:
    with pytest.raises(CommandError) as refused:
        piped(*COMMANDS[command], key, "--systems", own.path)
    return str(refused.value)


def warning(own, command: str) -> str:
    system_named("lease_lock").cache.clear()  # as in a new process, which has shown no warning yet
    with pytest.warns(NodeWarning) as warned:
        piped(*COMMANDS[command], "lease-lock", "--systems", own.path)
    (text,) = (str(each.message) for each in warned if each.category is NodeWarning)
    return text


@pytest.mark.soak_except(*(f"{name}-simulate" for name in MISUSE), "state without checks-hunt", "destination-hunt")
@both_commands
@pytest.mark.parametrize("name", MISUSE)
def test_misuse_of_the_node_api_gets_one_sentence(own, name, command):
    changes, sentence = MISUSE[name]
    own.save("lease_lock.py", changed(changes))
    assert sentence in refusal(own, command)


def assign_reserved(name: str) -> str:
    return f"self.{name} = self.{name}" if name in ("id", "options") else f"self.{name} = 0"  # the system reads those two


@pytest.mark.soak
@pytest.mark.parametrize("checks", [{}, UNCHECKED], ids=["checked", "unchecked"])
def test_every_reserved_name_is_found_at_its_line(own, checks):
    for name in (name for name in RESERVED if not checks or name not in SETTINGS):
        (finding,) = checked(own, changed(checks | in_begin(assign_reserved(name))), "declarations").findings
        assert finding.location.text == assign_reserved(name)
        assert f"Storage.{name} is reserved by the engine" in finding.message


@pytest.mark.proof
@pytest.mark.soak_except("id", "skew_ns", "dice")
@pytest.mark.parametrize("name", RESERVED)
def test_a_reserved_name_is_reported_by_every_command(own, name):
    """The proofs have a name that becomes a field, one that the engine lets a node assign, and one that is no slot."""
    for checks, report in [({}, warning)] if name in SETTINGS else [({}, warning), (UNCHECKED, refusal)]:
        own.save("lease_lock.py", changed(checks | in_begin(assign_reserved(name))))
        for command in COMMANDS:
            assert f"Storage.{name} is reserved by the engine" in report(own, command)


@pytest.mark.proof
def test_a_misspelt_planted_bug_does_not_make_a_hunt_report_nothing(own):
    own.save("lease_lock.py", changed({'lacks("no_fencing")': 'lacks("no_fence")'}))
    assert "lacks('no_fence') names no planted bug. Did you mean 'no_fencing'?" in warning(own, "hunt")


@pytest.mark.proof
@both_commands
def test_mutation_in_place_gets_one_sentence(own, command):
    own.save("lease_lock.py", changed(in_begin("self.log = {}") | on_write("self.log[src] = 1")))
    assert warning(own, command) == "Storage.log was mutated in place: assign a new value to the field instead."


@pytest.mark.proof
@both_commands
def test_a_stale_scenario_is_reported_as_refused_with_the_line_of_its_field(own, command):
    actions = [{"at_ns": 1, "kind": "crash", "target": target} for target in ("client-0", "server-0")]
    text = json.dumps(SCENARIO | {"actions": actions}, indent=1)
    own.save("lease_lock.py", CORRECT)
    own.save("lease-lock-first.json", text)
    line = text.splitlines().index('   "target": "server-0"') + 1
    assert refusal(own, command, "lease-lock-first").startswith(
        f"The scenario lease-lock-first was refused: lease-lock-first.json, line {line}: actions.1.target must be"
    )


@both_commands
def test_a_broken_file_is_not_reported_as_an_unknown_key(own, command):
    own.save("lease_lock.py", "def (")
    assert refusal(own, command).startswith("The system lease-lock could not be loaded: lease_lock.py, line 1: SyntaxError")


@pytest.mark.parametrize(
    ("field", "line"),
    [
        ("", 1),
        ("config", 3),
        ("config.seed", 4),
        ("seed", 7),
        ("actions.1.kind", 6),
        ("actions.1.missing", 6),
        ("actions.0", 5),
        ("title.x", 2),
    ],
)
def test_the_line_of_a_json_field(field, line):
    text = (
        '{\n"title": "a \\"seed\\": [ {",\n"config": {"a": [],\n "seed": 1},\n"actions": [{"kind": "crash"},\n {"kind": 5}],\n'
        '"other": {}, "seed": -1}'
    )
    assert line_of_field(text, field) == line


@pytest.mark.proof
@pytest.mark.soak_except("True")
@pytest.mark.parametrize("has_file", [False, True])
def test_the_systems_name_is_a_key_in_both_spellings(own, has_file):
    own.save("lease_lock.py", CORRECT)
    default = as_json("simulate", "lease-lock", "--systems", own.path)["digest"]
    if has_file:
        own.save("short.json", json.dumps(SCENARIO))
    for key in ("lease-lock", "lease_lock"):
        assert as_json("simulate", key, "--systems", own.path)["digest"] == default
        assert as_json("hunt", key, "--seeds", "1", "--systems", own.path)["done"] == 1


@pytest.mark.proof
def test_the_skeleton_and_the_example_let_why_reach_the_missing_rule(own):
    piped("new-system", "my-protocol", "--systems", own.path)
    own.save("token_ring.py", example("add-a-system.md"))
    for key, bug in (("my-protocol-first", "number_is_not_persisted"), ("token-ring", "makes_a_new_token")):
        playing = prepare(hunted(folder.scenarios()[key], {"faulty": bug}), keep=False)
        playing.rush(lambda playing=playing: bool(playing.breaches))
        assert playing._simulation.cluster.slips


@pytest.mark.proof
def test_mypy_reports_misspellings_against_the_installed_package(wheel, tmp_path):  # noqa: F811
    environment, project = tmp_path / "environment", tmp_path / "project"
    subprocess.run([sys.executable, "-m", "venv", "--without-pip", environment], check=True)
    packages = next(environment.glob("lib/python*/site-packages"))
    with ZipFile(wheel) as packed:
        packed.extractall(packages, [name for name in packed.namelist() if name.endswith((".py", ".pyi", "py.typed"))])
    (packages / "needed.pth").write_text("\n".join(path for path in sys.path if path.endswith("site-packages")))
    misspelt = {
        "self.send(self.holder": "self.sned(self.holder",
        "= self.waiting[0]": "= self.wating[0]",
        "options.lease_ms": "options.leese_ms",
        "!= storage.highest": "!= storage.higest",
        "m.token < self": "m.tokn < self",
        "config.clients": "config.client",
    }
    project.mkdir()
    (project / "correct.py").write_text(CORRECT, encoding="utf-8")
    (project / "token_ring.py").write_text(example("add-a-system.md"), encoding="utf-8")
    (project / "misspelt.py").write_text(changed(misspelt), encoding="utf-8")
    done = subprocess.run(
        [sys.executable, "-m", "mypy", "--python-executable", environment / "bin" / "python", "."],
        cwd=project,
        capture_output=True,
        text=True,
        check=False,
    )
    errors = [line for line in done.stdout.splitlines() if ": error: " in line]
    assert all(line.startswith("misspelt.py") for line in errors), done.stdout
    assert sorted(line.partition('has no attribute "')[2].partition('"')[0] for line in errors) == [
        "client",
        "higest",
        "leese_ms",
        "sned",
        "tokn",
        "wating",
    ], done.stdout
