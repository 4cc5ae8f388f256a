"""Experiments: creation, execution, presentation and export."""
