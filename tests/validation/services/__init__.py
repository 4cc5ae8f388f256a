"""Validates what-if answers from traces against real services."""
