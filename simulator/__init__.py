"""The distviz application: engine, systems, checkers, runs and the web interface."""
