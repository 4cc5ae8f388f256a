"""A stress test as a file: a CSV table for spreadsheets, or an HTML page for readers."""
