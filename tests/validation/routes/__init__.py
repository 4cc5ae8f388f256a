"""Failures by route, where three routes with different timeouts share one pool."""
