"""Tests of real programs that speak Maelstrom's protocol: clients, services, network, faults and checkers.

Nothing here starts a process. A program's output comes from a `Programs` (outputs.py): a recording, or the host in `simulator.programs`.

A test is a run of the actor kernel (simulation.py). Its engine nodes (endpoints.py) only pass events on, to one of these:

- server.py gives a node's input to the program, and turns the output into messages, timers, notes and fields.
- client.py sends the operations of a workload (workloads/) and records their history. setup_client.py initialises each new process.
- service_node.py answers for one of Maelstrom's services, such as a key-value store.

All of them send through the engine's network (post.py), so its delays and faults apply, and message kinds are defined as they appear
(messages.py). phases.py leads the test through setup, load with faults (nemesis.py), recovery and final reads. The workload's checker
then examines the history, and results.py gives the verdict.

Everything but the programs' output follows from the seed, so a recording of that output (recording.py) repeats the run anywhere.
The system `maelstrom` replays recordings. It is found by its key, but not listed with the built-in systems.
"""
