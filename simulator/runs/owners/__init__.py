"""Ownership of stored objects: owner keys, transfer, quotas and retention."""
