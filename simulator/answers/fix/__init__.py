"""The search for a fix as all interfaces use it: see steps.py."""
