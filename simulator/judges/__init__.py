"""Checkers: code that examines a trace, a history or a set of numbers and gives a verdict.

- Histories go to consistency/ for consistency models, transactions/ for isolation levels, and delivery/ for a log's delivery guarantees.
  telling/ exports runs to other tools.
- A system under load passes its queue lengths to stability.py, which looks for unbounded growth. service.py also requires that enough
  requests succeeded, and objective.py checks the SLO. load.py has the request accounting that those systems share. capacity.py and
  recorded_load.py compare demand with capacity without a run.
- Across runs, tail.py merges latency histograms, statistics.py gives confidence intervals, and paired.py compares runs seed by seed.

Checkers import no system and read no clock or file, so the same input always gets the same verdict. Latency alone never shows that a
load was served: a run that rejects most requests responds quickly.
"""
