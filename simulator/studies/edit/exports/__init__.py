"""The result of an edit as a comment in Markdown and as SARIF. digest.py selects what a short report shows."""
