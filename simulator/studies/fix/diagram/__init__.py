"""The search for a fix of a diagram: its size, the choice of its tests and remedies, and the runs of a candidate."""
