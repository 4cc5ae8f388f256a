"""The process around a run: compiler state, garbage collection, and the detection and location of errors in a system's code."""
