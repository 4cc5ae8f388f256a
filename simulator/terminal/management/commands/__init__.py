"""The commands that need no database, one module for each. Django finds them here, but they do not import it."""
