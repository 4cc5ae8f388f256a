"""The consumer. See node.py for a map of the modules."""
