"""Runs WebAssembly modules (WASI preview 1) as nodes in virtual time, which makes ordinary Go programs deterministic.

A module has one thread, and all its input comes through WASI calls. We implement those, so we control its clock, random numbers and
files, and we know when it is idle: it waits in `poll_oneoff` or in a read. That ends a step, and the deadline of the wait becomes a timer
of the deterministic extension. Recordings, replays and hunts therefore need not know about modules.

- Preparing: go_build.py builds a package with go_overlay.py, module.py checks and compiles a module, and cache.py keeps the result.
- Running: node.py turns an input into outputs. instance.py runs the module in this process, on a thread that serves as a coroutine.
- WASI: frequent calls are written in WebAssembly (hot_calls.wat), because a call into Python takes microseconds. The others go through
  mailbox.py to system_calls.py and file_calls.py. None of them reaches the host's files, network or environment.

`wasmtime` is optional, so the files that import it are loaded only once there is a module to run.
"""
