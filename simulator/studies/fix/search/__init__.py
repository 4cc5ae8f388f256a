"""The search itself, which course.py begins. It knows remedies and tests only by their keys and measurements."""
