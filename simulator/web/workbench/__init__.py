"""The architecture workbench: its empty page, and saving the layout of a run."""
