"""The database ENGINE for SQLite. Django looks for it in base.py."""
