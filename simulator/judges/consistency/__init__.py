"""Checks a history of client operations against consistency models. Each verdict has a witness or a minimal conflict.

reading.py turns files and trace rows into a History (history.py). judging.py then checks the models, strongest first, because a
witness for one model also satisfies all weaker ones:

- Linearizability is local, so by_key.py checks one key at a time. zones.py finds most violations without a search, and linearizable.py
  searches for an order that specification.py accepts.
- Sequential consistency is not local, so by_program.py searches over all keys (sequential.py), but only if the history is causal.
- Causal consistency and the session guarantees need no search: by_reads.py looks for bad patterns (causal.py, sessions.py) in who read
  from whom (relations.py). Repeated values make that ambiguous. "Causal" accepts what any causal store could produce (CCv or CM).
- Convergence compares the last reads of each key. Locks, sets, counters and queues have their own checkers in objects/.

smallest.py reduces a conflict until no operation can be left out. A verdict is unknown if a search reaches its bound, or if the model
holds only because the relevant operations never succeeded (evidence.py).

Apart from the verdicts, anomalies.py and flags.py count and mark stale reads and lost writes. staleness.py measures how stale reads
are, and wars.py predicts it; the prediction ignores overlapping writes, so with them it is an upper bound.
"""
