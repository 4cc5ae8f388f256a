"""Small WebAssembly nodes in the text format, and a host that is driven by hand."""

from contextlib import closing, contextmanager
from pathlib import Path

import wasmtime

from simulator.maelstrom.config import HOST, Config
from simulator.maelstrom.messages import envelope
from simulator.maelstrom.outputs import Log
from simulator.programs.command import Command
from simulator.programs.host import Logging
from simulator.programs.lock_step import LockStepHost
from simulator.programs.recorder import Recorder
from simulator.programs.wasi.abi import NAMESPACE, PARAMETERS
from simulator.programs.wasi.commands import module_command

TEXT, BUFFER = "(i32.const 1024)", "(i32.const 4096)"
RESULT = "(i32.const 16)"
NODE = """(module {imports} (memory (export "memory") 40) (data (i32.const 1024) "{text}")
  (func $vector (param i32 i32) (result i32)
    (i32.store (i32.const 0) (local.get 0)) (i32.store (i32.const 4) (local.get 1)) (i32.const 0))
  (func $read (param $fd i32) (result i32)
    (drop (call $fd_read (local.get $fd) (call $vector (i32.const 4096) (i32.const 1000000)) (i32.const 1) (i32.const 8)))
    (i32.load (i32.const 8)))
  (func $write (param $fd i32) (param $at i32) (param $size i32)
    (drop (call $fd_write (local.get $fd) (call $vector (local.get $at) (local.get $size)) (i32.const 1) (i32.const 8))))
  (func $print (param $value i64) (local $at i32)
    (i32.store8 (local.tee $at (i32.const 127)) (i32.const 10))
    (loop $digit
      (local.set $at (i32.sub (local.get $at) (i32.const 1)))
      (i64.store8 (local.get $at) (i64.add (i64.const 48) (i64.rem_u (local.get $value) (i64.const 10))))
      (br_if $digit (i64.ne (i64.const 0) (local.tee $value (i64.div_u (local.get $value) (i64.const 10))))))
    (call $write (i32.const 2) (local.get $at) (i32.sub (i32.const 128) (local.get $at))))
  (func $now (param $clock i32) (result i64)
    (drop (call $clock_time_get (local.get $clock) (i64.const 0) (i32.const 16))) (i64.load (i32.const 16)))
  (func $sleep (param $ns i64)
    (i64.store (i32.const 280) (local.get $ns))
    (drop (call $poll_oneoff (i32.const 256) (i32.const 512) (i32.const 1) (i32.const 8))))
  (func $open (param $size i32) (param $how i32) (result i32)  ;; for appending; the path is the text
    (call $path_open (i32.const 3) (i32.const 0) (i32.const 1024) (local.get $size) (local.get $how)
      (i64.const -1) (i64.const -1) (i32.const 1) (i32.const 16)))
  (func $main.handle (param $size i32) (local $time i64) {handler})
  (func (export "_start") (loop $next (call $main.handle (call $read (i32.const 0))) (br $next))))"""


def wasm_file(folder: Path, source: str) -> Path:
    (folder / "node").write_bytes(wasmtime.wat2wasm(source))
    return folder / "node"


def module(folder: Path, handler: str, text: str = "", arguments=(), memory_mb: int = 100) -> Command:
    """A node that runs `handler` after each read of $size bytes into BUFFER. `text` is at TEXT."""
    imports = "".join(
        f'(import "{NAMESPACE}" "{name}" (func ${name} (param {" ".join("i64" if kind == "I" else "i32" for kind in kinds)})'
        f"{'(result i32)' * (name != 'proc_exit')}))"
        for name, kinds in PARAMETERS.items()
    )
    source = NODE.format(imports=imports, handler=handler, text="".join(f"\\{byte:02x}" for byte in text.encode()))
    return module_command(str(wasm_file(folder, source)), arguments, memory_mb)


class ManualHost(LockStepHost):
    def send(self, node=0, now_ns=0, skew_ns=0, src="n1", **body):
        return self.deliver(node, envelope(src, f"n{node}", body), 7, now_ns, now_ns + skew_ns)

    def fire(self, now_ns):
        return self.send(now_ns=now_ns, src=HOST, type="timer")

    def restart(self, node=0):
        self.set_state(node, "down")
        self.start(node)


@contextmanager
def hosted(command: Command, count: int = 2, **options):
    config = Config(workload="echo", nodes=tuple(f"n{index}" for index in range(count)), deterministic=True, **options)
    with closing(ManualHost(command, config, Recorder(config), Logging())) as host:
        for node in range(count):
            host.start(node)
        yield host


def printed(outputs) -> list[int]:
    return [int(output.text) for output in outputs if isinstance(output, Log)]
