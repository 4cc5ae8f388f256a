"""The results of a run: evidence.py keeps its history, verdicts.py judges it, and summary.py writes the shapes of result_types.py."""
