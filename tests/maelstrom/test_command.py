"""`distviz maelstrom` as a process: flags, exit codes, files, hunts, and that no child process outlives it."""

import json
import os
import select
import signal
import subprocess

import pytest

from simulator.inputs import program_flags
from simulator.inputs.errors import InputError
from simulator.programs.command import ProgramError
from simulator.terminal import maelstrom_options
from simulator.terminal.management.commands.maelstrom import Command
from tests.maelstrom.commands import maelstrom
from tests.maelstrom.hosting import ECHO, GOSSIP, program
from tests.terminal import processes

pytestmark = pytest.mark.slow

SHORT = ("-w", "echo", "--node-count", "1", "--time-limit", "0.2", "--rate", "50")


def parsed(*words):
    options = vars(Command().create_parser("distviz", "maelstrom").parse_args(["test", "--bin", "node", *words]))
    return program_flags.config_of(options, False), options["arguments"]


def test_defaults_are_maelstroms():
    config, arguments = parsed()
    assert (config.workload, config.nodes, config.rate_per_s, config.time_limit_s) == ("lin-kv", ("n1", "n2", "n3", "n4", "n5"), 5, 60)
    assert (config.network.latency_ms, config.nemesis.faults, config.nemesis.rate_per_s, config.topology) == (0, (), 0.1, "grid")
    assert (config.consistency_models, config.availability, arguments) == (("strict-serializable",), None, [])


def test_flags_of_a_gossip_glomers_script():
    config, arguments = parsed(
        "-w",
        "txn-rw-register",
        "--node-count",
        "2",
        "--concurrency",
        "2n",
        "--time-limit",
        "20",
        "--rate",
        "1000",
        "--consistency-models",
        "read-committed",
        "--availability",
        "total",
        "--nemesis",
        "partition",
        "--",
        "-v",
        "x",
    )
    assert (config.nodes, config.clients, config.availability, config.nemesis.faults) == (("n0", "n1"), 4, 1, ("partition",))
    assert arguments == ["-v", "x"]


def test_flag_with_a_typographic_dash_is_pointed_out():
    config, arguments = parsed("\u2013-nemesis", "partition")
    (warning,) = maelstrom_options.mistyped_flags({"arguments": arguments})
    assert config.nemesis.faults == () and warning.endswith("Did you mean --nemesis?")


@pytest.mark.parametrize(
    ("words", "message"),
    [
        ("--rate -1", "--rate: "),
        ("--rate nan", "--rate: "),
        ("--time-limit 0", "--time-limit: "),
        ("--latency 1e9", "--latency: "),
        ("--node-count 101", "--node-count must"),
        ("--concurrency many", "--concurrency must"),
        ("--nodes a,a", "--nodes: "),
        ("--nodes c1", "--nodes: "),
        ("--availability 2", "--availability: "),
        ("--consistency-models casual", "--consistency-models: "),
        ("--rate 10000", "the limit is 200,000"),
        ("-w echo --max-latency 5", "Only broadcast"),
        ("--nemesis partitions", "partition"),
    ],
)
def test_invalid_flag_is_named(words, message):
    with pytest.raises(InputError, match=message):
        parsed(*words.split())


@pytest.mark.proof
def test_valid_test_writes_its_files_and_runs_again(tmp_path):
    node, store = program(tmp_path, f"print('\\x1b[2Jhello', file=sys.stderr); {ECHO}"), tmp_path / "store"
    result = processes.run("maelstrom", "test", "--bin", node, *SHORT, "--store", store, terminal=True)
    assert result.code == 0 and "Valid: every check passed" in result.out and "Run again with the same faults" in result.out
    names = {"run.json", "run.html", "results.json", "results.edn", "history.edn", "history.txt", "jepsen.log", "node-logs"}
    assert {path.name for path in (store / "latest").iterdir()} == names
    saved = json.loads((store / "latest/results.json").read_text())
    assert "hello" in (store / "latest/node-logs/n0.log").read_text() and str(tmp_path) not in (store / "latest/run.json").read_text()
    wrong = program(tmp_path, "reply(echo='something else')")
    again = processes.run("maelstrom", "again", "--bin", wrong, "--store", store, "--no-store", "--json")
    assert (again.code, json.loads(again.out)["valid"], json.loads(again.out)["seed"]) == (1, False, saved["seed"])


@pytest.mark.proof
def test_programs_text_cannot_control_the_terminal(tmp_path):
    node = program(tmp_path, "print('\\x1b[2J[bold]', file=sys.stderr); print('\\x1b]0;title\\x07', flush=True)")
    result = processes.run("maelstrom", "test", "--bin", node, *SHORT, "--no-store", "--log-stderr")
    assert result.code == 1 and "\\x1b[2J[bold]" in result.out and "\x1b" not in result.out + result.err


@pytest.mark.proof
def test_hunt_finds_and_shrinks_a_failure_on_any_number_of_cores(tmp_path):
    words = (
        "hunt",
        "-w",
        "broadcast",
        "--bin",
        program(tmp_path, GOSSIP, "seen = []"),
        "--node-count",
        "3",
        "--time-limit",
        "3",
        "--recovery-time",
        "2",
        "--nemesis-interval",
        "0.4",
        "--seeds",
        "2",
        "--no-store",
        "--json",
    )
    code, out = maelstrom(*words, "--nemesis", "partition,duplication", "--jobs", 1)
    together = processes.run("maelstrom", *words, "--nemesis", "partition,duplication", "--jobs", 2)
    found = json.loads(out)
    assert code == together.code == 1 and found["hunt"] == json.loads(together.out)["hunt"]
    assert [fault["kind"] for fault in found["hunt"]["faults"]] == ["partition"] and found["hunt"]["time_limit_s"] < 3
    assert found["valid"] is False and found["repeatable"] is True
    code, out = maelstrom(*words, "--nemesis", "duplication", "--jobs", 1)
    passed = json.loads(out)
    assert passed.pop("report")["headline"] == "Valid: no test failed in 2 seeds."
    assert passed.pop("exercised")["not_tried"] == ["partition", "kill", "pause", "loss", "delay"]
    assert (code, passed) == (0, {"valid": True, "hunt": {"seeds": 2, "failed": 0, "undecided": 0}})
    assert [finding["kind"] for finding in found["report"]["findings"]][:2] == ["check", "schedule"]


@pytest.mark.proof
def test_hunt_says_when_no_fault_is_needed(tmp_path):
    words = ("--bin", program(tmp_path, "reply(echo=0)"), *SHORT, "--first-seed", "5", "--no-store")
    code, out = maelstrom("hunt", *words, "--jobs", "1")
    assert code == 1 and "Invalid: the test failed" in out and "Seed 5 fails without any fault" in out


@pytest.mark.parametrize("options", [{}, {"bin": "node", "go": "."}])
def test_exactly_one_program_is_needed(options):
    with pytest.raises(ProgramError, match="either --bin FILE or --go DIR"):
        maelstrom_options.command_of(options)


@pytest.mark.proof
def test_hunt_fails_on_a_wrong_reply(tmp_path):
    node = program(tmp_path, "reply(**({'txn': body['txn']} if kind == 'txn' else {}))")
    words = ("-w", "txn-rw-register", "--consistency-models", "read-committed", "--node-count", "1", "--seeds", "2", "--store", tmp_path)
    assert maelstrom("hunt", "--bin", node, *words, "--jobs", "1")[0] == 1
    assert json.loads((tmp_path / "latest/results.json").read_text())["wrong_replies"][0]["kind"] == "own_write_missed"


@pytest.mark.proof
def test_hunt_refuses_a_program_that_is_not_deterministic(tmp_path):
    result = processes.run("maelstrom", "hunt", "--bin", program(tmp_path, "reply(pid=os.getpid())"), *SHORT, "--no-store")
    assert result.code == 2 and "two runs of seed 1 differed" in result.err


@pytest.mark.proof
@pytest.mark.parametrize("ending", [None, signal.SIGINT, pytest.param(signal.SIGTERM, marks=pytest.mark.soak), signal.SIGKILL])
def test_no_child_process_outlives_the_command(tmp_path, ending):
    """The node and three children, two in sessions of their own, hold a FIFO open. It reaches its end only when all are dead."""
    fifo = tmp_path / "alive"
    os.mkfifo(fifo)
    setup = f"""
    import signal
    alive = os.open({str(fifo)!r}, os.O_WRONLY)
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, signal.SIG_IGN)
    for escapes in (False, os.path.isdir('/proc'), os.path.isdir('/proc') and 'without environment'):
        if not os.fork():
            escapes and os.setsid()
            os.write(alive, b'.')
            signal.alarm(120)
            if escapes == 'without environment':
                os.set_inheritable(alive, True)
                os.execve(sys.executable, [sys.executable, '-S', '-c', 'import signal; signal.pause()'], {{}})
            signal.pause()
    """
    words = [
        "maelstrom",
        "test",
        "--bin",
        program(tmp_path, ECHO, setup),
        *SHORT,
        "--no-store",
        "--shared-dir",
        *["--time-limit=100"] * bool(ending),
    ]
    process = processes.start(words, subprocess.DEVNULL, subprocess.DEVNULL)
    with fifo.open("rb", buffering=0) as alive:
        assert alive.read(1) + alive.read(1) + alive.read(1) == b"..."
        if ending:
            process.send_signal(ending)
        assert process.wait() == {None: 0, signal.SIGINT: 130}.get(ending, -(ending or 0))
        assert select.select([alive], [], [], 60 if ending in (signal.SIGTERM, signal.SIGKILL) else 10)[0] and alive.read() == b""
