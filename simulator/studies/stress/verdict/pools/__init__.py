"""The result of a stress test of several pools, which is put together from that of each."""
