"""Experiments: grids of configs and sizing searches, with their statistics over many seeds.

plan.py validates the request, and axes.py expands it into cells, one for each config. design.py and kinds.py select one of two kinds,
which share plans, intervals and paired differences:

- A latency experiment (latency.py) runs a pilot to find the warm-up, then one replication for each seed. cell.py pools their latencies.
  In verdict/, verdicts.py decides whether the load is served, and findings.py says which config is better and what load each bears.
- A metric experiment (metrics.py) keeps a system's own metrics from whole runs, and verdict/ranking.py orders the configs.

All cells use the same seeds, so verdict/pairs.py compares them seed by seed, which gives much narrower intervals. A sizing (sizing.py)
chooses its cells as it goes, by bisection. docs/internals/decisions.md explains the statistical rules.
"""
