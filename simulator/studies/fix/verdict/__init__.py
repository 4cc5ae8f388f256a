"""The result of the search for a fix: its table, its fixes and their verdict."""
