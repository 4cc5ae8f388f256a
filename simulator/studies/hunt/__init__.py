"""Hunts: search for a seed that violates an invariant, then minimise its faults. No I/O."""
