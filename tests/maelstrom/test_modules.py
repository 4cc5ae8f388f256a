"""WebAssembly nodes, without Go: input and output, clocks, files, crashes, and the checks and cache of modules."""

import json
import os
import threading
from dataclasses import replace

import pytest
import wasmtime

from simulator.engine.clock import MS, S
from simulator.maelstrom.config import MAX_NODES, Config
from simulator.maelstrom.outputs import Log, Timer
from simulator.maelstrom.problems import SENTENCES
from simulator.parts.jit.wasm import cache
from simulator.programs.command import ProgramError
from simulator.programs.replay import replay
from simulator.programs.runner import Trial, run_test
from simulator.programs.wasi import files, go_build
from simulator.programs.wasi import module as loading
from simulator.programs.wasi.abi import CallError, Errno
from simulator.programs.wasi.clock import EPOCH_NS
from simulator.programs.wasi.direct_jumps import with_direct_jumps
from simulator.programs.wasi.mailbox import TICK_NS
from simulator.terminal.maelstrom_again import repeated
from simulator.terminal.maelstrom_options import command_of
from simulator.terminal.maelstrom_report import report_of
from tests.maelstrom.modules import BUFFER, RESULT, TEXT, hosted, module, printed, wasm_file

pytestmark = pytest.mark.slow

WALL, MONOTONIC = "(call $now (i32.const 0))", "(call $now (i32.const 1))"
INIT_OK = '{"src":"n0","dest":"c0","body":{"type":"init_ok","in_reply_to":1}}\n'
EMPTY = '(module (memory (export "memory") 1) (func (export "_start")))'


def show(value):
    return f"(call $print (i64.extend_i32_u {value}))"


def write(fd, size):
    return f"(call $write (i32.const {fd}) {TEXT} (i32.const {size}))"


def named(path):
    return command_of({"bin": str(path), "arguments": [], "memory_limit": 100})


@pytest.fixture
def cache_folder(tmp_path, monkeypatch):
    monkeypatch.setattr(cache, "folder", lambda: tmp_path / "cache")
    return tmp_path / "cache"


def test_messages_larger_than_the_buffers_pass_unchanged_and_no_thread_is_left(tmp_path):
    before = set(threading.enumerate())
    with hosted(module(tmp_path, f"(call $write (i32.const 1) {BUFFER} (local.get $size))")) as host:
        for count in (1, 50_000, 2):
            (sent,) = host.send(values=[*range(count)])
            assert json.loads(sent.wire)["body"] == {"values": [*range(count)]}
    assert set(threading.enumerate()) <= before


def test_a_sleep_becomes_a_timer_and_input_does_not_end_it(tmp_path):
    with hosted(module(tmp_path, f"(call $print {WALL}) (call $sleep (i64.const {S})) (call $print {WALL})")) as host:
        before, timer = host.send()
        assert S <= timer.after_ns < S + MS and not host.send(now_ns=S // 2)
        after, _second_input = printed(host.fire(timer.after_ns))
        assert S <= after - int(before.text) < S + MS


def test_a_loop_that_watches_the_clock_takes_virtual_time(tmp_path):
    spin = f"""(local.set $time (i64.add {MONOTONIC} (i64.const {22 * MS})))
        (loop $again (br_if $again (i64.lt_u {MONOTONIC} (local.get $time)))) (call $print (i64.const 1))"""
    with hosted(module(tmp_path, spin)) as host:
        now_ns, (output,) = 0, host.send()
        while isinstance(output, Timer):
            (output,) = host.fire(now_ns := now_ns + output.after_ns)
    assert output == Log("1") and 17 * MS <= now_ns <= 22 * MS


def test_clock_and_randomness_differ_by_node_and_restart_but_repeat(tmp_path):
    command = module(tmp_path, f"(call $print {WALL}) (drop (call $random_get {RESULT} (i32.const 8))) (call $print (i64.load {RESULT}))")

    def samples(seed):
        with hosted(command, 5) as host:
            found = [printed(host.send(node, now_ns, seed=seed)) for now_ns in (0, S) for node in range(5)]
            host.restart()
            return [*found, printed(host.send(0, 3 * S, seed=seed))]

    first = samples(1)
    assert len({value for sample in first for value in sample}) == 22 and TICK_NS >= MAX_NODES
    assert first == samples(1) and not set(first[0]) & set(samples(2)[0])
    assert 0 <= first[-1][0] - EPOCH_NS - 3 * S < MS


def test_clock_skew_moves_only_the_wall_clock(tmp_path):
    with hosted(module(tmp_path, f"(call $print {WALL}) (call $print {MONOTONIC})")) as host:
        before, after = printed(host.send()), printed(host.send(now_ns=S, skew_ns=-5 * S))
    assert [round((new - old) / S) for old, new in zip(before, after, strict=True)] == [-4, 1]


def test_files_survive_a_kill_and_belong_to_one_node_in_one_run(tmp_path):
    append = f"(drop (call $open (i32.const 7) (i32.const 1))) {show('(call $read (i32.const 4))')} {write(4, 3)}"
    for _run in range(2):
        with hosted(module(tmp_path, append, "tmp/log")) as host:
            for size in (0, 3, 6):
                assert printed(host.send()) == [size]
                host.restart()
            assert printed(host.send(1)) == [0]


def test_a_module_gets_its_arguments_and_nothing_of_the_host(tmp_path, monkeypatch):
    monkeypatch.setenv("OF_THE_HOST", "1")
    path = f"../..{tmp_path}/node"
    strings = "".join(
        f"""(drop (call ${kind}_sizes_get (i32.const 24) {RESULT})) (drop (call ${kind}_get (i32.const 600) {BUFFER}))
        (call $write (i32.const 2) {BUFFER} (i32.load {RESULT})) (call $print (i64.const 0))"""
        for kind in ("args", "environ")
    )
    calls = (
        f"(call $open (i32.const {len(path)}) (i32.const 0))",
        f"(call $sock_accept (i32.const 3) (i32.const 0) {RESULT})",
        "(call $fd_filestat_get (i32.const 3) (i32.const -8))",
    )
    with hosted(module(tmp_path, strings + "".join(map(show, calls)), path, ["-v", "é b"])) as host:
        arguments, environment, *errors = host.send()
    assert arguments.text.split("\0")[:-1] == ["node", "-v", "é b"] and printed(errors) == [Errno.NOENT, Errno.NOSYS, Errno.FAULT]
    assert {word.partition("=")[0] for word in environment.text.split("\0")[:-1]} == {"PWD", "HOME", "DISTVIZ_NODE_DIR", "DISTVIZ_PID"}


def test_replaced_and_removed_files_free_their_space():
    disk = files.FileSystem(0)
    empty = disk.used_bytes
    for text in (b"old", b"newer"):
        disk.write(disk.create(disk.root, b"tmp/next", files.Kind.FILE), 1, text)
        disk.rename(disk.root, b"tmp/next", disk.root, b"node/state")
    assert disk.find(disk.root, b"node/state").data == b"\0newer" and disk.used_bytes == empty + files.INODE_BYTES + 6
    with pytest.raises(CallError):
        disk.remove(disk.root, b"node", is_directory=True)
    disk.remove(disk.root, b"node/state", is_directory=False)
    assert disk.used_bytes == empty


ENDINGS = {
    "exited with status 3": "(call $proc_exit (i32.const 3))",
    "trap: integer divide by zero": show("(i32.div_u (local.get $size) (i32.const 0))"),
    "trap: call stack exhausted": "(call $main.handle (i32.const 0))",
    "busy loop in main.handle": "(loop $again (br $again))",
    "256 MB of files": """(drop (call $open (i32.const 1) (i32.const 1)))
        (drop (call $fd_filestat_set_size (i32.const 4) (i64.const 0x7f000000)))""",
    "did not end its message with a newline": write(1, len(INIT_OK) - 1),
    "more than one JSON value": f"(loop $again {write(1, len(INIT_OK) - 1)} {write(1, len(INIT_OK))} (br $again))",
}


@pytest.mark.parametrize("sentence", ENDINGS)
def test_the_reason_of_an_ending_is_named(tmp_path, sentence):
    with hosted(module(tmp_path, ENDINGS[sentence], INIT_OK), init_timeout_s=0.1 if "busy" in sentence else 10) as host:
        (found,) = host.send()
    assert sentence in SENTENCES[found.kind].format_map(found.values)


def test_a_busy_loop_is_named_although_it_sleeps_briefly(tmp_path):
    work = """(local.set $size (i32.const 10_000_000))
        (loop $work (br_if $work (local.tee $size (i32.sub (local.get $size) (i32.const 1)))))"""
    with hosted(module(tmp_path, f"(loop $again (call $sleep (i64.const 1000)) {work} (br $again))"), init_timeout_s=0.1) as host:
        now_ns, (output,) = 0, host.send()
        while isinstance(output, Timer) and now_ns < S:
            (output,) = host.fire(now_ns := now_ns + output.after_ns)
    assert output.kind == "busy_loop"


def test_a_long_stack_trace_does_not_hide_the_panic(tmp_path):
    text = "panic: planted\n" + "frame\n" * 30
    with hosted(module(tmp_path, f"{write(2, len(text))} (call $proc_exit (i32.const 2))", text)) as host:
        assert host.send()[-1].values["stderr"].startswith("panic: planted\n...\nframe")


@pytest.mark.parametrize(("memory_mb", "kinds"), [(1, ["memory_limit"]), (5, ["memory_limit"]), (20, [])])
def test_memory_limit(tmp_path, memory_mb, kinds):
    text = "fatal error: out of memory"
    grow = f"(if (i32.lt_s (memory.grow (i32.const 160)) (i32.const 0)) (then {write(2, len(text))} unreachable))"
    with hosted(module(tmp_path, grow, text, memory_mb=memory_mb)) as host:
        assert [found.kind for found in host.send()] == kinds


def exit_of(tmp_path, definitions, condition, memory_mb):
    """How a module ends that exits with the value of `condition`."""
    source = f"""(module (import "wasi_snapshot_preview1" "proc_exit" (func $exit (param i32))) (memory (export "memory") 1)
        {definitions} (func (export "_start") (call $exit {condition})))"""
    with hosted(replace(named(wasm_file(tmp_path, source)), memory_mb=memory_mb), 1) as host:
        problem = host.send()[-1]
    return problem.values.get("status", problem.kind)


@pytest.mark.parametrize(("memory_mb", "status"), [(16, "0"), (22, "1")])
def test_the_memory_limit_is_for_all_memories_together(tmp_path, memory_mb, status):
    first, second = (f"(i32.ge_s (memory.grow {index} (i32.const 160)) (i32.const 0))" for index in range(2))
    assert exit_of(tmp_path, "(memory 1)", f"(i32.and {first} {second})", memory_mb) == status


@pytest.mark.parametrize(("memory_mb", "status"), [(16, "memory_limit"), (64, "1")])
def test_the_memory_limit_includes_a_garbage_collected_heap(tmp_path, memory_mb, status):
    both = "(drop (array.new_default $bytes (i32.const 10000000))) (i32.ge_s (memory.grow (i32.const 160)) (i32.const 0))"
    assert exit_of(tmp_path, "(type $bytes (array i8))", both, memory_mb) == status


@pytest.mark.parametrize(("tables", "status"), [(1, "1"), (2, "0")])
def test_the_limit_of_tables_is_for_all_together(tmp_path, tables, status):
    grow = "(i32.ge_s (table.grow 0 (ref.null func) (i32.const 600000)) (i32.const 0))"
    assert exit_of(tmp_path, "(table 0 funcref)" * tables, grow, 100) == status


def test_a_test_records_its_module_and_again_notices_another(tmp_path):
    command = module(tmp_path, f"(if (i32.eqz (i32.load {RESULT})) (then {write(1, len(INIT_OK))})) (drop {WALL})", INIT_OK)
    config = Config(workload="echo", nodes=("n0",), time_limit_s=0.2, rate_per_s=50, deterministic=True)
    saved = run_test(Trial(command, config, 1))
    assert saved.recording.header.repeatable and "data races stay hidden" in report_of(replay(saved, with_trace=False)).basis
    assert repeated(saved, named(tmp_path / "node"))[1] == "" and "module differs" in repeated(saved, module(tmp_path, ""))[1]
    assert not repeated(saved, replace(command, module=""))[0].config.deterministic
    native = saved.with_header(module=None, config=config.model_copy(update={"deterministic": False}))
    assert repeated(native, command)[0].config.deterministic and b'"module"' not in native.recording.to_bytes()


@pytest.mark.parametrize(
    ("source", "message"),
    [
        ('(module (import "gojs" "runtime.wasmExit" (func)))', "GOOS=js"),
        ("(component)", "is a WebAssembly component"),
        ('(module (import "env" "memory" (memory 1 1 shared)))', "uses threads.*adapter"),
        ('(module (import "env" "log" (func)))', "imports 'env.log'"),
        ("(module)", "does not export _start"),
        ("(module (func (result i32)))", "could not be compiled"),
    ],
)
def test_an_unsuitable_module_is_explained(tmp_path, source, message):
    with pytest.raises(ProgramError, match=message):
        named(wasm_file(tmp_path, source))


def test_a_compiled_module_is_reused(tmp_path, cache_folder, monkeypatch):
    monkeypatch.setattr(loading, "SMALL_BYTES", 0)
    digest = named(path := wasm_file(tmp_path, EMPTY)).module
    del loading.LOADED[digest]
    monkeypatch.setattr(loading, "subprocess", None)
    assert named(path).module == digest and loading.LOADED.pop(digest)


def test_only_forward_jumps_become_direct():
    source = """(module (func (param i32) (local i64)
        loop block block block local.get 0 br_table 0 1 1 2 end
            f64.const 0x1.b0b0b0bp0 drop i32.const 11 if i32.const 3 local.set 0 br {} end i32.const 2 local.set 0 br {} end
            block i32.const 1 local.set 0 br 2 end i32.const 3 local.set 0 br 2 i32.const 9 local.set 0 br {} end
        end))"""
    assert with_direct_jumps(bytes(wasmtime.wat2wasm(source.format(3, 2, 1)))) == wasmtime.wat2wasm(source.format(2, 0, 0))


def test_the_cache_drops_the_least_recently_used_and_ignores_damage(cache_folder, monkeypatch):
    monkeypatch.setattr(cache, "MAX_BYTES", 2500)
    for used, key in enumerate("ab"):
        cache.write(key, bytes(1000))
        os.utime(cache_folder / key, (used, used))
    assert cache.read("a") == bytes(1000)
    cache.write("c", bytes(1000))
    os.truncate(cache_folder / "c", 500)
    assert sorted(os.listdir(cache_folder)) == ["a", "c"] and cache.read("c") is None
    monkeypatch.setattr(cache, "folder", lambda: cache_folder / "a/not-a-folder")
    cache.write("d", b"")
    assert cache.read("d") is None


def test_go_is_explained_before_a_build(tmp_path, monkeypatch):
    def refusal(path):
        with pytest.raises(ProgramError) as caught:
            go_build.build(path)
        return str(caught.value)

    monkeypatch.setenv("PATH", str(tmp_path))
    package = tmp_path / "cmd/echo"
    assert "does not exist" in refusal(package)
    package.mkdir(parents=True)
    (package / "main.go").write_text("package main\n")
    assert refusal(tmp_path).endswith(f"no main package. These folders have one: {package}") and "no go command" in refusal(package)
    (tmp_path / "go").write_text("#!/bin/sh\nprintf 'go1.20.14\\n/a\\n/b\\n/c\\n'\n")
    (tmp_path / "go").chmod(0o755)
    assert "go1.20.14 cannot build for WASI" in refusal(package)
