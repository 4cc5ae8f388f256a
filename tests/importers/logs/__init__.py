"""Reading logs of requests."""
