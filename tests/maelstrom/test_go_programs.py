"""Ordinary Go under `--go` and `--bin node.wasm`. The program is in go/gossip."""

import json
import os
import shlex
import shutil
import subprocess
from dataclasses import replace
from pathlib import Path

import pytest

from simulator.engine.action import Action
from simulator.engine.clock import MS, S
from simulator.maelstrom.config import Config
from simulator.parts.jit.wasm import cache
from simulator.programs.command import ProgramError
from simulator.programs.live.branches import plan_branch
from simulator.programs.replay import replay
from simulator.programs.runner import Trial, run_test
from simulator.programs.wasi import direct_jumps, go_build, go_overlay, module
from simulator.programs.wasi.commands import go_command, module_command
from simulator.scenarios.exercises.starter_kit import write_kit
from tests.terminal import processes

pytestmark = [pytest.mark.proof, pytest.mark.skipif(not shutil.which("go"), reason="go is not on the PATH")]
GOSSIP = Path(__file__).parent / "go/gossip"
RESTART = [Action(S, "crash", "n0"), Action(1500 * MS, "restart", "n0")]
POLLING_PROBES = ["select", "receive", "gosched", "clock", "mutex", "atomic", "signal"]
BLOCKING_HANDLER = """package main
import ("kit/node"; "time")
func main() {
    n := node.New()
    n.On("generate", func(request node.Message) error {
        go func() {
            var stamp struct{ Ts int }
            reply, _ := n.Call("lin-tso", node.Body{"type": "ts"}, time.Second)
            reply.Decode(&stamp)
            time.Sleep(time.Millisecond)
            n.Reply(request, node.Body{"id": stamp.Ts})
        }()
        return nil
    })
    n.Run()
}
"""


@pytest.fixture(scope="module")
def built():
    return go_command(str(GOSSIP), (), 100)


@pytest.fixture(scope="module")
def plain(tmp_path_factory):
    """Without the additions of --go."""
    path = tmp_path_factory.mktemp("plain") / "node.wasm"
    subprocess.run(["go", "build", "-buildvcs=false", "-o", path], cwd=GOSSIP, env=os.environ | go_build.TARGET, check=True)
    return module_command(str(path), (), 100)


def run(command, *arguments, actions=(), count=3, **options):
    usual = {"workload": "broadcast", "time_limit_s": 2, "rate_per_s": 20, "recovery_s": 2, "network": {"jitter_ms": 1.0}}
    config = Config.model_validate(usual | options | {"nodes": tuple(f"n{index}" for index in range(count)), "deterministic": True})
    return run_test(Trial(replace(command, argv=(*command.argv, *arguments)), config, 1, actions))


def results(recorded):
    return replay(recorded, with_trace=False).results


def passes(recorded):
    assert recorded.recording.header.repeatable, recorded.problem or recorded.difference
    return results(recorded)["valid"] == "yes"


def test_a_node_recovers_from_its_log_and_fails_without_it(built, plain):
    for command in (built, plain):
        assert passes(run(command, actions=RESTART)) and passes(run(command, "-forget"))
        assert not passes(run(command, "-forget", actions=RESTART))


def test_neither_the_compiler_nor_direct_jumps_change_a_run(plain, tmp_path, monkeypatch):
    def recording(optimize):
        monkeypatch.setattr(cache, "folder", lambda: tmp_path / str(optimize))
        monkeypatch.delitem(module.LOADED, plain.module)
        return run(module_command(plain.argv[0], (), 100, optimize), "files", actions=RESTART).recording

    optimized = recording(optimize=True)
    monkeypatch.setattr(direct_jumps, "with_direct_jumps", bytes)
    assert recording(optimize=False) == optimized


def test_the_usual_sources_of_seeds_differ_for_each_node_and_restart(built):
    rows = [line.split() for tail in run(built, "identity", actions=RESTART).tails.values() for line in tail.splitlines()]
    assert [len(set(column)) for column in zip(*rows, strict=True)] == [4] * 4


def test_files_behave_as_in_a_native_build(built, tmp_path):
    subprocess.run(["go", "build", "-buildvcs=false", "-o", tmp_path / "native"], cwd=GOSSIP, check=True)
    (folder := tmp_path / "node").mkdir()
    with subprocess.Popen([tmp_path / "native", "files"], cwd=folder, stdin=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as native:
        print('{"body": {"type": "init"}}', file=native.stdin, flush=True)
        expected = [native.stderr.readline().strip() for _line in range(5)]
    assert run(built, "files", count=1).tails["n0"].splitlines() == expected and expected[-1] == '"logged" true <nil>'


@pytest.mark.parametrize("probe", POLLING_PROBES)
def test_polling_works_with_go(built, probe):
    assert passes(run(built, probe, count=1, availability=1))


@pytest.mark.soak_except("receive", "signal")
@pytest.mark.parametrize("probe", POLLING_PROBES)
def test_polling_is_named_in_a_plain_module(plain, probe):
    found = results(run(plain, probe, count=1, init_timeout_s=1))
    assert found["valid"] == "unknown" and found["checks"][0]["values"]["function"].startswith("signal." if probe == "signal" else "main.")


@pytest.mark.parametrize(
    ("probe", "kind", "text"),
    [
        ("panic", "exited", "panic: planted"),
        ("deadlock", "exited", "all goroutines are asleep"),
        ("exit", "exited", "'status': '3'"),
        ("memory", "memory_limit", "'most': '100'"),
        ("loop", "busy_loop", "main.(*worker).spin"),
    ],
)
def test_an_ending_is_reported(built, probe, kind, text):
    recorded = run(built, probe, count=1, init_timeout_s=1 if probe == "loop" else 10)
    assert recorded.problem == kind and text in str(results(recorded)["checks"][0]["values"]), recorded.tails


def test_deep_recursion_has_room(built):
    assert run(built, "recurse", count=1).tails["n0"] == "100000"


def test_a_branch_has_the_past_of_its_parent(built):
    parent = run(built, "-once")
    branch = plan_branch(replace(built, argv=(*built.argv, "-once")), 0, parent, (), Action(S, "isolate", "n0"))
    child = run_test(branch.trial)
    assert branch.past and branch.first_difference_ns(child) is None and passes(parent) and not passes(child)


def test_a_hunt_finds_the_planted_bug_and_its_printed_command_repeats_it(tmp_path):
    words = ("maelstrom", "hunt", "-w", "broadcast", "--go", GOSSIP, "--node-count", "3", "--time-limit", "4")
    clean = processes.run(*words, "--seeds", "2", "--jobs", "2", "--no-store")
    assert clean.code == 0 and "data races stay hidden" in clean.out
    found = processes.run(*words, "--seeds", "4", "--jobs", "2", "--store", tmp_path, "--", "-once")
    assert found.code == 1 and "was shrunk" in found.out
    printed = shlex.split(found.out.partition("maelstrom again")[2].splitlines()[0])
    again = processes.run("maelstrom", "again", "--store", tmp_path / "again", *printed)
    first, second = (json.loads((store / "latest/run.json").read_text())["digest"] for store in (tmp_path, tmp_path / "again"))
    assert again.code == 1 and "module differs" not in again.err and first == second


def test_the_adapter_works_also_from_goroutines(tmp_path):
    files = write_kit(tmp_path, "go")
    (tmp_path / "starter/main.go").write_text(BLOCKING_HANDLER)
    assert passes(run(go_command(str(tmp_path / "broadcast"), (), 100), actions=[Action(S, "isolate", "n0")], recovery_s=5))
    assert passes(run(go_command(str(tmp_path / "starter"), (), 100), workload="unique-ids", availability=1))
    assert {path for path in tmp_path.rglob("*") if path.is_file()} == set(files)


def test_a_compile_error_is_quoted_also_without_a_go_mod(tmp_path):
    (tmp_path / "main.go").write_text("package main\nfunc main() { missing() }\n")
    with pytest.raises(ProgramError, match=r"main.go:2:15: undefined: missing"):
        go_build.build(tmp_path)


def test_the_additions_apply_to_a_downloaded_toolchain_and_are_left_out_if_they_do_not_fit(tmp_path, monkeypatch, caplog):
    (tmp_path / "main.go").write_text("package main\nfunc main() {}\n")
    with monkeypatch.context() as patch:
        patch.setenv("GOMODCACHE", str(Path(subprocess.check_output(["go", "env", "GOROOT"], text=True).strip()).parent))
        assert b"distvizPoll" in go_build.build(tmp_path)
    monkeypatch.setitem(go_overlay.STATEMENTS, "runtime/select.go", {"selectgo": "renamedInALaterRelease()"})
    assert b"distvizPoll" not in go_build.build(tmp_path) and caplog.messages == [go_build.NO_ADDITIONS]
