"""Load-balancing strategies, the request outcomes that they observe, and the config option that selects one."""
