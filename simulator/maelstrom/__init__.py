"""Tests of real programs that speak Maelstrom's protocol: clients, services, network, faults and checkers.

Nothing here starts a process. A program's output comes from a `Programs` (outputs.py): a recording, or the host in `simulator.programs`.
"""
