"""Adds to Go's standard library, for one build, what a native program relies on and WebAssembly lacks. Go's own files stay as they are.

- Preemption: a goroutine that polls in a loop would starve all others; see preempt.go.
- `signal.Notify` starts a goroutine that busy-waits. No signal ever arrives, so it blocks instead.
- `os.Getpid` is a constant, which would give all nodes the same seeds and ids.
- Growing a stack is slow, and a handler that decodes JSON would do it twice for each message. So reused goroutines start with more.
"""

import json
import re
from pathlib import Path

POLL = "distvizPoll()"
PID = 'if text, ok := Getenv("DISTVIZ_PID"); ok { pid := 0; for _, digit := range text { pid = 10*pid + int(digit-48) }; return pid }'
STACK = "startingStackSize = max(startingStackSize, 8192)"
STATEMENTS = {
    "runtime/chan.go": {"selectnbrecv": POLL, "selectnbsend": POLL},
    "runtime/select.go": {"selectgo": POLL},
    "runtime/proc.go": {"Gosched": POLL, "gopark": "distvizBlock()", "goexit1": "getg().distvizPolls = 0", "gfget": STACK},
    "runtime/netpoll_wasip1.go": {"netpoll": "if delay != 0 { distvizWaits++ }"},
    "runtime/sigqueue.go": {"signal_recv": "block()", "signalWaitUntilIdle": "return"},
    "sync/mutex.go": {"(m *Mutex) Lock": POLL, "(m *Mutex) TryLock": POLL},
    "sync/rwmutex.go": {"(rw *RWMutex) RLock": POLL},
    "sync/atomic/type.go": {f"(x *{name}) Load": POLL for name in ("Bool", "Int32", "Int64", "Uint32", "Uint64")},
    "sync/atomic/value.go": {"(v *Value) Load": POLL},
    "time/time.go": {"Now": POLL, "Since": POLL, "Until": POLL},
    "syscall/syscall_wasip1.go": {"Getpid": PID},
}
"""By file and function, the statement that is put first. It goes on the same line, so stack traces keep their line numbers."""
DECLARATION = 'package {}\n\nimport _ "unsafe"\n\n//go:linkname distvizPoll runtime.distvizPoll\nfunc distvizPoll()\n'
REJECTED = re.compile(r"^go: .*overlay|nosplit|distviz(Poll|Block|\.go)|^# (runtime|sync|sync/atomic|time|syscall)$", re.M)
"""In the output of a failed build: the additions are the cause, and not the user's code."""


def write_overlay(goroot: Path, folder: Path) -> Path | None:
    """Write the file for `go build -overlay` into `folder`. None if this release of Go lacks one of the places to change."""
    try:
        sources = _sources(goroot / "src")
    except (OSError, LookupError):
        return None
    replacements = {}
    for name, source in sources.items():
        (file := folder / name.replace("/", "-")).write_text(source, encoding="utf-8")
        replacements[str(goroot / "src" / name)] = str(file)
    (overlay := folder / "overlay.json").write_text(json.dumps({"Replace": replacements}), encoding="utf-8")
    return overlay


def _sources(library: Path) -> dict[str, str]:
    sources = {name: (library / name).read_text(encoding="utf-8") for name in (*STATEMENTS, "runtime/runtime2.go")}
    for name, functions in STATEMENTS.items():
        for function, statement in functions.items():
            sources[name] = _inserted(sources[name], rf"^func {re.escape(function)}\(.*? \{{", f" {statement};")
    sources["runtime/runtime2.go"] = _inserted(sources["runtime/runtime2.go"], r"^type g struct \{(?s:.*?)^(?=\})", "distvizPolls uint64")
    sources["runtime/distviz.go"] = Path(__file__).with_name("preempt.go").read_text(encoding="utf-8")
    return sources | {f"{package}/distviz.go": DECLARATION.format(Path(package).name) for package in ("sync", "sync/atomic", "time")}


def _inserted(source: str, after: str, text: str) -> str:
    if not (found := re.search(after, source, re.M)):
        raise LookupError(after)
    return source[: found.end()] + text + source[found.end() :]
