"""The texts that only a diagram has in the search for a fix: its tests, and the lines and side effects of its changes."""
