"""The stress test of a diagram, "What breaks it?": each component against each fault.

suite.py has the faults, plan.py decides what is run and for how long, trials.py builds the runs, and runs.py performs them.
records.py has what they store.
"""
