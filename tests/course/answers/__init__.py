"""For each concept, a function that reads the answer to its question from the run."""
