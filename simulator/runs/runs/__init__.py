"""Creation, execution, presentation, explanation and export of runs.

creation.py checks a scenario or an action against the owner's limits, stores a frozen copy, and queues a task. worker.py takes a lease
and computes from the first missing segment. It stores segments and progress in one transaction, which fails if the lease is lost. A run
may go back to the queue (requeue.py): to give way to more urgent ones (preemption.py), or to wait for a slot (long_runs.py).
presentation.py, explanation.py and exports.py read the result.

Segments are stored once, however many runs show them:

- A branch shares its parent's segments up to its action. Its lineage (lineage.py) records which run stores which of them.
- The trace key (identity.py) hashes everything that affects a trace, including the code, but no titles or texts. A new run with a known
  key is done immediately, or follows the computation in progress (sharing.py). No user gets more than their own limits would have
  allowed, and nothing reveals who ran it first.
- Deleting a run hands its segments to another run that uses them (segment_handover.py).
"""
