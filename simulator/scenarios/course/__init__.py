"""The built-in course: its chapters, and a page with a question for each concept."""
