"""The in-process host gives the results of the subprocess host."""

import gc
import os
import sys

import pytest

from simulator.inputs.program_flags import deterministic_config
from simulator.maelstrom.recording import ProgramRecording
from simulator.programs.command import Command
from simulator.programs.in_process import entry
from simulator.programs.runner import Trial, run_test
from simulator.scenarios.exercises.library import exercises
from tests.in_browser.programs import KIT, echo_with, flags_of, in_process, results
from tests.in_browser.pyodide import Worker

pytestmark = pytest.mark.slow

CRASHES = "-w unique-ids --node-count 2 --time-limit 6 --rate 20 --nemesis kill,pause --nemesis-interval 0.7"
DURABLE = """
import os, pickle, random
from dataclasses import dataclass
import distviz_node

@dataclass
class Saved:
    lives: int = 0

node = distviz_node.Node()
saved = Saved()
if os.path.exists("saved"):
    with open("saved", "rb") as file:
        saved = pickle.load(file)
unflushed = open("unflushed", "a")
unflushed.write("lost in a crash")
distviz_node.count = 0

@node.on("init")
def init(request):
    random.seed(request.body.seed)
    saved.lives += 1
    with open(os.environ["DISTVIZ_NODE_DIR"] + "/saved", "wb") as file:
        pickle.dump(saved, file)
    node.every(100, lambda: node.log("life", saved.lives, node.now_ms, random.random(), os.path.getsize("unflushed")))

@node.on("generate")
def generate(request):
    import distviz_node as again
    again.count += 1
    node.reply(request, {"id": [node.id, saved.lives, again.count]})

node.run()
raise AssertionError("not reached")
"""


def in_subprocesses(folder, source, flags):
    (folder / "node.py").write_text(source)
    (folder / "distviz_node.py").write_text(KIT["distviz_node.py"])
    command = Command((sys.executable, "-S", str(folder / "node.py")), "node.py")
    return run_test(Trial(command, deterministic_config(flags), 1)).recording


@pytest.mark.quick_rows("build-echo-bugs")
@pytest.mark.soak_except("build-echo-bugs", "build-txn-list-append-solutions")
@pytest.mark.parametrize("folder", ["solutions", "bugs"])
@pytest.mark.parametrize("key", exercises())
def test_a_program_of_the_kit_has_the_same_digest_and_report(key, folder, tmp_path):
    exercise = exercises()[key]
    source, flags = KIT[f"{folder}/{exercise.step.name}.py"], flags_of(key)
    digest, report = results(in_process(source, flags)[0])
    assert (digest, report) == results(in_subprocesses(tmp_path, source, flags))
    assert report["headline"].startswith("Valid" if folder == "solutions" else "Invalid")


@pytest.mark.proof
@pytest.mark.soak_except("one")
@pytest.mark.parametrize("keys", [["build-lin-kv"], [*exercises()]], ids=["one", "all"])
def test_pyodide_records_workloads_and_crashes_as_subprocesses_do(tmp_path, keys):
    tests = [(KIT[f"bugs/{exercises()[key].step.name}.py"], f"{flags_of(key)} --time-limit 1 --recovery-time 1") for key in keys]
    with Worker(entry.__name__, numpy=False) as worker:  # the sandbox cannot load a package
        for source, flags in [(DURABLE, CRASHES), *tests]:
            worker.send({"source": source, "flags": flags, "seed": 1})
            data = next(data for _message, data in iter(worker.receive, None) if data)
            assert results(ProgramRecording.from_bytes(data)) == results(in_subprocesses(tmp_path, source, flags)), flags


@pytest.mark.filterwarnings("ignore::ResourceWarning")
def test_a_crash_keeps_only_the_disk(tmp_path):
    recording, _last, lines = in_process(DURABLE, CRASHES)
    assert any(" life 6 " in line for line in lines) and recording.header.repeatable
    assert results(recording) == results(in_subprocesses(tmp_path, DURABLE, CRASHES))
    gc.collect()  # the open files would otherwise warn in a later test


@pytest.mark.parametrize(
    ("statement", "message"),
    [("1 +", "SyntaxError"), ("{}[1]", "KeyError: 1"), ("node.send('n0', {'a': {1}})", "TypeError"), ("input()", "OSError: Standard")],
)
def test_an_error_names_its_line_and_leaves_the_interpreter_as_it_was(statement, message):
    def state():
        return os.getcwd(), dict(os.environ), sys.stdout, sys.argv, [*map(sys.modules.get, ("__main__", "random", "distviz_node"))]

    before = state()
    recording, last, lines = in_process(echo_with(statement))
    assert last["error"]["line"] == 5 and last["error"]["message"].startswith(message)
    assert any(line.endswith(statement) for line in lines) and not any("in_process" in line for line in lines)
    assert "exited with status 1" in results(recording)[1]["findings"][0]["detail"]
    assert state() == before


@pytest.mark.parametrize(("source", "status"), [("", 0), ("raise SystemExit(3)", 3), ("raise SystemExit('why')", 1)])
def test_a_program_that_ends_has_its_exit_status(source, status):
    assert f"exited with status {status}" in results(in_process(source)[0])[1]["findings"][0]["detail"]


def test_printed_lines_are_logged_and_bounded(monkeypatch):
    monkeypatch.setattr(entry, "monotonic", lambda: 0)
    recording, last, lines = in_process(echo_with("node.state(a=1); print(('x' * 500 + '\\n') * 500 + 'last')"))
    assert last["printed"] and results(recording)[1]["headline"].startswith("Valid")
    assert len(lines) == 2 * entry.MAX_LINES and len(lines[0]) == 400 and lines[-1].endswith("last")


def test_each_node_has_its_own_logging():
    flags = "-w echo --node-count 3 --time-limit 2 --rate 10"
    logged = "import logging; logging.basicConfig(format='%(message)s'); logging.warning(node.id)"
    lines, expected = (in_process(echo_with(statement), flags)[2] for statement in (logged, "node.log(node.id)"))
    assert lines == expected and len(set(lines)) == 3


def test_unseeded_randomness_is_not_repeatable():
    recording, last, _lines = in_process(echo_with("import random; node.send('n0', {'a': random.random()})"))
    assert recording.header.repeatable is False and "received the same input" in last["difference"]
