"""Stress tests, fixes, questions, experiments and hunts, and their protocol."""
