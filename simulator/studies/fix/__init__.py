"""The search for a fix: which remedies make a failing load balancer or diagram pass its stress test.

The search (search/) knows remedies and tests only by their keys and measurements (tasks.py). A subject supplies both: see subjects.py.
"""
