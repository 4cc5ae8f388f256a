"""Runs that replay the recording of a user's program. Nothing here starts a program."""
