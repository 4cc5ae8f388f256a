"""The result of a search in several pools, which is put together from that of each."""
