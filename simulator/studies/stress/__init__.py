"""Stress tests: a table of setups against a suite of faults, on paired seeds.

suite.py has the faults, and subjects.py what any subject has to provide. The subjects are the strategies of a load balancer (balancer/)
and the components of a diagram (diagram/).
"""
