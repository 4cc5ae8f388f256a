"""One-click questions about an architecture. Each is answered by a few short runs, called trials, that are chosen automatically.

request.py, offered.py                which questions there are, and which a diagram offers
plan.py, tasks.py, results.py         the tasks that answer one
trials.py, edits.py, faults.py        a trial, changes to its diagram, and its faults
what_if.py, sizing.py, capacity.py    the questions that have a sentence and a small table as their answer
answers.py, wording.py, guesses.py    such an answer, and its variants if values of the diagram are guesses
lower_bounds.py, margins.py           its variants with unknown limits at their lower bounds, and with other service times
recovery*.py, mitigations.py          the map of recovery times: its disturbance and axes, and one row
"""
