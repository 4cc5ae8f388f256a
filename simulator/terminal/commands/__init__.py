"""The commands that need no database, one module for each. They do not import Django."""
