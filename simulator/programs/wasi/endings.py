"""Names the reason why a module stopped."""

import re

from simulator.maelstrom.outputs import Problem
from simulator.maelstrom.problems import problem
from simulator.programs.wasi.instance import Instance

OUT_OF_MEMORY = re.compile(r"^(fatal error: (runtime: )?(out of|cannot allocate) memory|memory allocation of \d+ bytes failed)", re.M)
NO_THREADS = "failed to spawn thread"
"""What the runtimes of Go and Rust print."""
OVER_LIMIT = ("exceeds memory limits", "GC heap out of memory")
"""What Wasmtime reports."""
GO_LIBRARY = re.compile(
    r"(runtime|internal|sync|time|syscall|context|os|fmt|log|math|sort|reflect|encoding|strconv|strings|bytes|slices|maps|errors|wasm|_rt0|python)[._]"
    r"|github.com_jepsen_io_maelstrom_demo_go\."
)
MAX_TEXT = 200


def busy_loop(node: str, stack: list[str]) -> Problem:
    """The problem for a module that was interrupted in `stack`. It names the innermost function that looks like the user's."""
    if "os_signal.signal_recv" in stack or "runtime.notetsleepg" in stack:
        return problem("busy_loop", node=node, function="signal.Notify")
    qualified = [name for name in stack if "." in name]
    main, others = (name for name in qualified if name.startswith("main.")), (name for name in qualified if not GO_LIBRARY.match(name))
    name = next(filter(None, (*main, *others, *qualified, *stack)), "_start")
    method = re.sub(r"\.__(\w+)_\.", r".(*\1).", name[:MAX_TEXT])  # Go's linker replaces punctuation
    return problem("busy_loop", node=node, function=method)


def ending(node: str, instance: Instance, status: int | None, tail: str) -> Problem:
    """The problem for a module that exited with `status`, returned or trapped."""
    if OUT_OF_MEMORY.search(tail) or any(words in instance.error for words in OVER_LIMIT):
        return problem("memory_limit", node=node, most=instance.limit_bytes // 2**20)
    if NO_THREADS in tail:
        return problem("no_threads", node=node, stderr=tail)
    if status is not None or not instance.error:
        return problem("exited", node=node, status=status or 0, stderr=tail)
    cause = instance.error.partition("Stack backtrace")[0].strip().splitlines()[-1]
    reason = re.sub(r"^\s*(\d+: )?(wasm trap: )?", "", cause)[:MAX_TEXT]
    return problem("trapped" if instance.has_started else "not_started", node=node, reason=reason, stderr=tail)
