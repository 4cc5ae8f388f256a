"""Stress tests: a table of setups against a suite of faults, on paired seeds.

request.py has what a user can choose, suite.py the faults, and tasks.py what any subject has to provide. The subjects are the
strategies of a load balancer (strategies/) and the components of a diagram (components/). studies/stress/verdict decides the verdicts.
"""
