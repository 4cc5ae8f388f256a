"""Experiments: grids of configs and sizing searches, with their statistics over many seeds. No I/O."""
