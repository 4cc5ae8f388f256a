"""Runs the user's programs as the nodes of a Maelstrom test.

This is the only package that starts them. It is above `web` and `runs`, so no route, upload or task can reach it.
"""
