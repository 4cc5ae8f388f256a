"""The parts of an experiment that work on its data in memory: slots, statistics, results and tables."""
