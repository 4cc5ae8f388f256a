"""The search for a fix in a load balancer: its tests, its candidates and their runs."""
