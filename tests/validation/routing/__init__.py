"""Compares the route that distviz chooses with that of the real proxy, for generated configurations and requests."""
