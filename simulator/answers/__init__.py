"""Answers to a user's questions. `simulator.scenarios` plans and computes their runs, and `simulator.reports` decides the verdicts.

This package joins the two, and exports the result, in the same way for the server, the terminal and the Python API:

- Which strategy? stress/ runs a stress test, and experiments/ a sweep or a sizing, which experiment_report/ renders as HTML.
- Why did it fail? causes.py runs the alternatives of a run.
- What if? what_if/ words the answers about an architecture.
- What should I change? fix/ searches for a change, and advice/ gives the warnings, predictions and lines of a proxy's configuration.
"""
