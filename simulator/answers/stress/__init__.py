"""Stress tests for any interface: subjects.py plans, computes and describes one, and the other modules export it."""
