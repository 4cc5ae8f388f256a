"""What the results of an experiment show. report.py is the entry point."""
