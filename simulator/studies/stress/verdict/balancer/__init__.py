"""The verdicts of a load balancer's stress test. grid.py judges the numbers, and the other modules put that into words."""
