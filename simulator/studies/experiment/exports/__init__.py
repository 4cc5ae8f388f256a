"""The results of an experiment as JSON, as tables and as an HTML page."""
