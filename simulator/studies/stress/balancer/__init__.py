"""The stress test of a load balancer: its strategies as rows, and faults of its servers as columns."""
