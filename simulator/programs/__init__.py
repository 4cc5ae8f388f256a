"""Runs the user's programs as the nodes of a Maelstrom test.

This is the only package that starts them. It is above `web` and `runs`, so no route, upload or task can reach it.

A test is a run of `simulator.maelstrom` in which only the nodes' output comes from outside. It runs twice:

1. runner.py drives the simulation without a trace. A host (host.py) feeds each node's process, parses its output, and has recorder.py
   keep it. The real-time host lets the simulated clock follow the wall clock and stamps output when it reads it, so lag can lengthen an
   operation but never reorder a history. The lock-step host waits for `done` after each input, which allows virtual time.
2. replay.py runs the recording with a trace and checks it. That replay is the run, so the terminal, the HTML file and a server cannot
   disagree, and building the trace adds no lag. store.py writes the results.

Unmodified processes are not run in virtual time: some never go idle, so the end of a step cannot be detected, and the clock of a static
binary cannot be replaced. A WebAssembly module has neither problem (wasi/). Only lock-step tests are repeatable, so only they can be
hunted and shrunk (hunt.py). A browser has no processes, so there a Python program runs inside the host (in_process/).

With `--open`, another process replays the recording while it grows (live/). Its page can send faults, but cannot name a program, file
or option. Nodes run in their own process groups, which reaper.py kills even if the command is killed.
"""
