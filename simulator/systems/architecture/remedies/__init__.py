"""The changes that an operator can make to an architecture. The advice on a run, recovery maps and the search for a fix choose from them.

menu.py lists them, from links.py, components.py, shedding.py and capacity.py. Those build on draft.py, which edits a diagram,
calls.py, which knows what its links carry, and observed.py, which has the measurements that values are derived from.
"""
