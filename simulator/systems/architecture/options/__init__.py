"""The options of a diagram, as Pydantic models that config.py combines. validation.py checks them against wiring.py's call graph."""
