"""The reports of what-if questions about an architecture, which studies/question computes.

question.py is the entry point. A question is answered for the diagram and for variants of its guesses and unknown limits (doubts.py,
limits.py). answer_range.py decides from these whether the answer is certain or a range, and recovery_range.py does so for a recovery
map (recovery.py). They use the model and sentences of simulator/reports, which itself names no system.

stages.py orders the tasks, and question_json.py gives every interface the same JSON. offered.py lists the questions of a diagram, and
question_tables.py turns recovery maps into tables, for the terminal and Python.
"""
