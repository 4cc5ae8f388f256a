"""Estimates from the options alone: call_graph.py for one call, flow.py for all requests, and costs.py for the run's memory and time."""
