"""The reports of what-if questions about an architecture.

report.py is the entry point. A question is answered for the diagram and for variants of its guesses and unknown limits (doubts.py,
limits.py). answer_range.py decides from these whether the answer is certain or a range, and recovery_range.py does so for a recovery
map (recovery.py).
"""
