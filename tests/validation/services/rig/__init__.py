"""Runs the real services and measures them."""
