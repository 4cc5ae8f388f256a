"""Experiments: grids of configs and sizing searches, with their statistics over many seeds. No I/O.

plan.py validates what is asked for, and axes.py expands it into cells, one for each config. The plan and the document determine the
result completely. design.py selects one of two kinds, which share plans, intervals and paired differences:

- A latency experiment runs a pilot to find the warm-up, then one replication for each seed (replication.py). cell.py pools their
  latencies, verdicts.py decides whether the load is served, and findings.py says which config is better and what load each bears.
- A metric experiment keeps a system's own metrics from whole runs (metric_replication.py), and ranking.py orders the configs.

All cells use the same seeds, so pairs.py compares them seed by seed, which gives much narrower intervals. A sizing (sizing.py) chooses its
cells as it goes, by bisection. Replications can be added to a cell in any order, so callers may spread them over workers and show partial
results. `simulator.studies.experiment` adds execution, display and export. docs/internals/decisions.md explains the statistical rules.
"""
