"""Checks transaction histories against isolation levels and names the anomalies.

transaction.py defines the input, observation.py matches reads to writes, dependencies.py builds the dependency graph, ordering.py searches
for a version order where reads leave it open, and judging.py checks each level.
"""
