"""The architecture workbench: its pages without a run, and saving its diagram."""
