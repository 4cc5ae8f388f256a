"""Deduplication of requests: idempotency keys and single-flight calls."""
