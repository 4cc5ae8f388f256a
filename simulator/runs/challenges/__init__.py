"""Stored challenges, attempts, assignments and submissions."""
