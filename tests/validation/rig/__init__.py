"""Runs the real programs on loopback. Nothing here imports the simulator."""
