"""The answer to a question as JSON and as tables."""
