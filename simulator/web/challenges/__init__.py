"""Challenges and assignments: pages, REST endpoints and the CSV export of results."""
