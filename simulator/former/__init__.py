"""Functions and types of earlier releases, as adapters over today's code. Only their former modules load them, through moved.py."""
