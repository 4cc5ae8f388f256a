"""Any registered study (simulator/studies) on the workers.

1. creation.py checks a request and plans it. admission.py stores and queues the row: a Hunt, or for all other studies an Experiment.
2. worker.py computes it in short steps. Each claims a chunk of the tasks of the current stage (chunks.py), and stores their results. The
   step that completes a stage opens the next one (stages.py).
3. viewing.py opens a row as a study with its results.

stores/ says where the tasks and results of a study are kept. Nothing else in the worker differs between studies.
"""
