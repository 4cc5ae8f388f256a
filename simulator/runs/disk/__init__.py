"""Disk space: the reserve, the refusal of new work, and the errors of a full disk."""
