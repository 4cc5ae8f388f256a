"""Challenges: scenarios with goals that are checked automatically."""
