"""Translates a diagram for the kernel. Each of these levels imports only those before it:

1. assembler.py holds the operations, and appends single ones. attacks.py, probes.py, sample_tables.py and transactions.py use it.
2. calls.py emits a call with the attacks on its link. caching.py, forwarding.py, gateways.py and outbox.py use it.
3. steps.py emits the steps of a service or a function.
4. program.py emits every endpoint of every component.
5. state.py builds the arrays for time 0, with breakers.py, functions.py, recorded.py and zones.py.
"""
