"""Importing request logs."""
