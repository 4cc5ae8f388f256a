"""The simulation engine: time, chance, Actions, the Trace and the contract every kernel keeps.

Plain Python, with NumPy for vectorised draws. No simulation reads a wall clock or a file.
"""

ENGINE_VERSION = "7"
"""Part of every digest. Bump it in the commit that changes what any built-in scenario computes."""
