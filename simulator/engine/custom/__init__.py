"""Runs custom systems safely: their code may break the rules that built-in systems keep.

checked_cluster.py is the actor kernel with a check after every event. The other checked_* modules each watch one way in which a node
meets the engine: its calls, declarations, disk, fields and trace rows. snapshots.py, mutable_parts.py and containers.py detect and undo
changes in place, and recordable.py copies a value for the trace. node_warnings.py decides whether a broken rule is a warning or an
error. hot_reload.py and script_systems.py register systems that come from a folder or from the running program.
"""
