"""REST endpoints for runs and comparisons. Their pages are in web/pages.py."""
