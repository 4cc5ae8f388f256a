"""Translates a diagram for the kernel.

program.py turns each endpoint into a list of operations, with forwarding.py, caching.py, gateways.py, outbox.py, sample_tables.py and
attacks.py for their kinds of step. state.py builds the arrays for time 0, with breakers.py, functions.py, recorded.py and zones.py.
"""
