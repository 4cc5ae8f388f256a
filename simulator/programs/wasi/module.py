"""Checks and compiles a user's module."""

import platform
import subprocess
import sys
from contextlib import suppress
from dataclasses import dataclass
from functools import cache as memoized
from hashlib import sha256
from importlib.metadata import version
from pathlib import Path

import wasmtime

from simulator.parts.jit.wasm import cache
from simulator.programs.command import ProgramError
from simulator.programs.wasi import compiler, direct_jumps
from simulator.programs.wasi.abi import NAMESPACE, PARAMETERS
from simulator.programs.wasi.compiler import CRANELIFT, WINCH
from simulator.programs.wasi.limits import Allocations, count_allocations

BUILD = "For Go, use --go DIR, or build with GOOS=wasip1 GOARCH=wasm."
THREADS = (
    "uses threads, which cannot be scheduled deterministically. Test a native build in real time, "
    "or use the adapter: distviz maelstrom new --language rust."
)
COMPONENT_LAYER = b"\x01\x00"
SMALL_BYTES = 50_000
"""Such a module compiles faster than a process starts."""


@dataclass(frozen=True)
class Module:
    """`imports` are the names of the WASI functions that `compiled` needs, in order."""

    engine: wasmtime.Engine
    compiled: wasmtime.Module
    imports: tuple[str, ...]
    allocations: Allocations


LOADED: dict[str, Module] = {}
"""By SHA-256. Forked workers inherit them, and rebuilding the file during a hunt changes nothing."""
_engine = memoized(compiler.new_engine)


def load(content: bytes, label: str, optimize: bool) -> str:
    """Add a module to LOADED, and return its SHA-256. Raises ProgramError with a message that begins with `label`."""
    digest = sha256(content).hexdigest()
    if content[6:8] == COMPONENT_LAYER:
        raise ProgramError(f"{label} is a WebAssembly component. Build a module for WASI preview 1: the target is wasip1, not wasip2.")
    if digest not in LOADED:
        try:
            engine, compiled = _compiled(content, digest, optimize)
        except wasmtime.WasmtimeError as error:
            reason = " ".join(str(error).partition("Stack backtrace")[0].split())[:300]
            uses_threads = "threads" in reason or "shared memor" in reason
            raise ProgramError(f"{label} {THREADS}" if uses_threads else f"{label} could not be compiled: {reason}") from None
        if reason := _unsupported(compiled):
            raise ProgramError(f"{label} {reason}")
        LOADED[digest] = Module(engine, compiled, tuple(wanted.name or "" for wanted in compiled.imports), count_allocations(content))
    return digest


def _compiled(content: bytes, digest: str, optimize: bool) -> tuple[wasmtime.Engine, wasmtime.Module]:
    if len(content) < SMALL_BYTES:
        return _engine(CRANELIFT), wasmtime.Module(_engine(CRANELIFT), content)
    strategies = (CRANELIFT,) if optimize else (CRANELIFT, WINCH)
    sources = sha256(b"".join(Path(file).read_bytes() for file in (compiler.__file__, direct_jumps.__file__))).hexdigest()[:8]
    key = f"{digest}-{version('wasmtime')}-{platform.machine()}-{sources}"
    for strategy in strategies:
        if stored := cache.read(f"{key}-{strategy}"):
            with suppress(wasmtime.WasmtimeError):  # compiled for another processor
                return _engine(strategy), wasmtime.Module.deserialize(_engine(strategy), stored)
    wasmtime.Module.validate(_engine(CRANELIFT), content)
    content = direct_jumps.with_direct_jumps(content)
    for strategy in reversed(strategies):  # Winch lacks some instructions and processors
        done = subprocess.run([sys.executable, "-P", compiler.__file__, str(strategy)], input=content, capture_output=True, check=False)
        if not done.returncode:
            cache.write(f"{key}-{strategy}", done.stdout)
            return _engine(strategy), wasmtime.Module.deserialize(_engine(strategy), done.stdout)
    raise wasmtime.WasmtimeError(done.stderr.decode(errors="replace") or f"the compiler exited with status {done.returncode}")


def _unsupported(compiled: wasmtime.Module) -> str:
    imports, exports = compiled.imports, {export.name: export.type for export in compiled.exports}
    if any(wanted.module in ("go", "gojs") for wanted in imports):
        return f"was built for a browser (GOOS=js). {BUILD}"
    types = [*(wanted.type for wanted in imports), *exports.values()]
    if any(isinstance(kind, wasmtime.MemoryType) and kind.is_shared for kind in types):
        return THREADS
    for wanted in imports:
        if wanted.module != NAMESPACE or wanted.name not in PARAMETERS:
            return f"imports {f'{wanted.module}.{wanted.name}'[:100]!r}, which is not part of WASI preview 1. {BUILD}"
    if not (isinstance(exports.get("_start"), wasmtime.FuncType) and isinstance(exports.get("memory"), wasmtime.MemoryType)):
        return f"is not a program: it does not export _start and memory. {BUILD}"
    return ""
