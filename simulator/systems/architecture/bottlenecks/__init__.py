"""Finds what limits a run. usage.py measures utilisation, and bottleneck.py follows the waits to the saturated component.

If nothing is saturated, failures.py and deadlock.py look for another cause. diagnosis.py combines them for the summary.
"""
